import {
  isJSONRPCErrorResponse,
  ProtocolError,
  ProtocolErrorCode,
  ResourceNotFoundError,
  type JSONRPCMessage,
} from '@modelcontextprotocol/server';
import { StdioServerTransport } from '@modelcontextprotocol/server/stdio';

/** A transport with the error codes of the client's protocol version. The SDK uses those of 2026-07-28 for all versions. */
export class VersionedTransport extends StdioServerTransport {
  /** True for a version before 2026-07-28, where a missing resource has a code of its own. */
  isLegacy = false;

  override send(message: JSONRPCMessage): Promise<void> {
    if (!this.isLegacy || !isJSONRPCErrorResponse(message)) return super.send(message);
    const { error } = message;
    const isMissing = ProtocolError.fromError(error.code, error.message, error.data) instanceof ResourceNotFoundError;
    return super.send(isMissing ? { ...message, error: { ...error, code: ProtocolErrorCode.ResourceNotFound } } : message);
  }
}

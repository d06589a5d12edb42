import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import type { Variables } from '../settings.js';

/** A Lambda function reads its logins itself. `names` are variables such as `X_CREDENTIALS_ARN`. */
export async function loginsOf(names: readonly string[]): Promise<Variables> {
  const manager = new SecretsManager();
  const logins: Record<string, string> = {};
  for (const name of names) {
    const { SecretString = '' } = await manager.getSecretValue({ SecretId: process.env[name] });
    const { username, password } = name.endsWith('_CREDENTIALS_ARN') ? JSON.parse(SecretString) : { username: '', password: SecretString };
    const prefix = name.replace(/_(?:CREDENTIALS|AUTH_TOKEN|PASSWORD)_ARN$/, '');
    if (username) logins[`${prefix}_USER`] = username;
    logins[`${prefix}_PASSWORD`] = password;
  }
  return logins;
}

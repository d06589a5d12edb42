import { Cancellation, delayNextTick, DocumentState, isOperationCancelled, URI } from 'langium';
import { describe, expect, test, vi } from 'vitest';
import { createArchServices, initialize } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';

describe('the listeners get the findings of a file once, when the change of another file cancels the build', () => {
  test.each(['during', 'after'] as const)('%s the validation', async (when) => {
    const services = createArchServices({ library: LIBRARY });
    await initialize(services);
    const { DocumentBuilder: builder, LangiumDocuments: documents } = services.shared.workspace;
    const document = documents.createDocument(URI.parse('file:///main.arch'), 'cache c');
    const build = new Cancellation.CancellationTokenSource();
    let validations = 0;
    vi.spyOn(services.validation.DocumentValidator, 'validateDocument').mockImplementation(() => {
      if (when === 'during') build.cancel();
      const start = { line: 0, character: 0 };
      return Promise.resolve([{ message: `validation ${++validations}`, range: { start, end: start } }]);
    });
    builder.onDocumentPhase(DocumentState.Validated, () => {
      build.cancel();
    });
    const heard: unknown[] = [];
    builder.onDocumentPhase(DocumentState.Validated, ({ diagnostics = [] }) => void heard.push(diagnostics.map(({ message }) => message)));

    await builder.build([document], { validation: true }, build.token).catch((error: unknown) => {
      if (!isOperationCancelled(error)) throw error;
    });
    await builder.build(
      [document].filter(({ state }) => state < DocumentState.Validated),
      { validation: true },
    );
    expect(heard).toEqual([[when === 'during' ? 'validation 2' : 'validation 1']]);
  });
});

test('a request for a new file waits for the pending update, and fails for a file that no update adds', async () => {
  const services = createArchServices({ library: LIBRARY });
  await initialize(services);
  const { DocumentBuilder: builder, LangiumDocuments: documents, WorkspaceLock: lock } = services.shared.workspace;
  const uri = URI.parse('file:///new.arch');
  void lock.write(async () => {
    await delayNextTick();
    await builder.build([documents.createDocument(uri, 'cache c')]);
  });
  await expect(builder.waitUntil(DocumentState.Parsed, uri)).resolves.toBe(uri);
  await expect(builder.waitUntil(DocumentState.Parsed, URI.parse('file:///missing.arch'))).rejects.toThrow('No document found');
});

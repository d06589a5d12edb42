import {
  createDefaultCoreModule,
  createDefaultSharedCoreModule,
  EmptyFileSystem,
  inject,
  type DefaultSharedCoreModuleContext,
  type LangiumCoreServices,
  type LangiumSharedCoreServices,
  type Module,
  type PartialLangiumCoreServices,
  type PartialLangiumSharedCoreServices,
} from 'langium';
import type { LanguageContext } from './context.js';
import { ArchGeneratedModule, ArchGeneratedSharedModule } from './generated/module.js';
import { Architectures } from './lowering/architectures.js';
import { Catalogues } from './lowering/catalogue.js';
import { ArchLexer, LexerMessages } from './parser/lexer.js';
import { ParserMessages } from './parser/messages.js';
import { createArchParser } from './parser/parser.js';
import { ArchTokenBuilder } from './parser/tokens.js';
import { ArchValueConverter } from './parser/value-converter.js';
import { ArchDescriptions } from './references/descriptions.js';
import { Kinds } from './references/kinds.js';
import { ArchLinker } from './references/linker.js';
import { ArchNameProvider, ArchReferenceDescriptions, ArchScopeComputation } from './references/names.js';
import { Descriptions } from './references/scope.js';
import { ArchScopeProvider } from './references/scope-provider.js';
import { SymbolProvider } from './references/symbol-provider.js';
import { Evaluation } from './types/evaluate.js';
import { ExpectedTypes } from './types/expected-types.js';
import { Types } from './types/types.js';
import { Vocabulary } from './vocabulary/vocabulary.js';
import { ArchValidator } from './validation/validator.js';
import { ArchDocumentBuilder } from './workspace/builder.js';
import { DataFiles } from './workspace/data-files.js';
import { ArchDocumentFactory } from './workspace/documents.js';
import { ArchWorkspaceManager } from './workspace/library.js';
import { ResultCache } from './workspace/result-cache.js';
import { ArchServiceRegistry } from './workspace/service-registry.js';
import { ArchDocuments } from './workspace/document-list.js';

/** Services of this language in addition to Langium's own. */
export interface ArchAddedServices {
  readonly arch: {
    readonly context: LanguageContext;
    readonly cache: ResultCache;
    /** The declarations that are visible in a file. */
    readonly symbolProvider: SymbolProvider;
    /** The members of a kind, own and inherited. */
    readonly kinds: Kinds;
    /** The values that a type allows. */
    readonly types: Types;
    /** The type that is expected at the position of a value. */
    readonly expected: ExpectedTypes;
    readonly scopes: ArchScopeProvider;
    /** Files of measured values that a design refers to. */
    readonly files: DataFiles;
    readonly descriptions: Descriptions;
    readonly evaluation: Evaluation;
    readonly catalogues: Catalogues;
    /** The architecture and the findings of a file. */
    readonly architectures: Architectures;
  };
}

export type ArchServices = LangiumCoreServices & ArchAddedServices;

/** Services that all files share. A language server composes them after Langium's own module and the generated one. */
export function archSharedModule(context: LanguageContext): Module<LangiumSharedCoreServices, PartialLangiumSharedCoreServices> {
  return {
    ServiceRegistry: (services) => new ArchServiceRegistry(services),
    workspace: {
      WorkspaceManager: (services) => new ArchWorkspaceManager(services, context),
      DocumentBuilder: (services) => new ArchDocumentBuilder(services),
      LangiumDocuments: (services) => new ArchDocuments(services),
      LangiumDocumentFactory: (services) => new ArchDocumentFactory(services),
    },
  };
}

/** Services of the language. A language server composes them after Langium's own module and the generated one. */
export function archModule(context: LanguageContext): Module<ArchServices, PartialLangiumCoreServices & ArchAddedServices> {
  return {
    arch: {
      context: () => context,
      cache: (services) => new ResultCache(services.shared),
      symbolProvider: (services) => new SymbolProvider(services.arch.cache, services.shared.workspace.LangiumDocuments),
      kinds: (services) => new Kinds(services.arch.cache, new Vocabulary(context.library)),
      types: (services) => new Types(services.arch.cache, services.arch.symbolProvider),
      expected: (services) => new ExpectedTypes(services.arch.types),
      descriptions: (services) => new Descriptions(() => services.workspace.AstNodeDescriptionProvider),
      scopes: ({ arch }) => new ArchScopeProvider(arch.symbolProvider, arch.kinds, arch.expected, arch.descriptions),
      files: () => new DataFiles(),
      evaluation: ({ arch }) => new Evaluation(arch.types, arch.kinds, arch.scopes, arch.files),
      catalogues: (services) => new Catalogues(services.arch.kinds, services.arch.types, () => services.documentation.CommentProvider),
      architectures: ({ arch: { cache, symbolProvider, kinds, types, scopes, evaluation, catalogues }, shared, parser }) =>
        new Architectures({
          cache,
          symbolProvider,
          kinds,
          types,
          scopes,
          evaluation,
          catalogues,
          parser: () => parser.LangiumParser,
          documents: shared.workspace.LangiumDocuments,
        }),
    },
    parser: {
      TokenBuilder: () => new ArchTokenBuilder(),
      ValueConverter: () => new ArchValueConverter(),
      Lexer: (services) => new ArchLexer(services),
      LangiumParser: (services) => createArchParser(services),
      LexerErrorMessageProvider: () => new LexerMessages(),
      ParserErrorMessageProvider: () => new ParserMessages(),
    },
    references: {
      Linker: (services) => new ArchLinker(services),
      NameProvider: () => new ArchNameProvider(),
      ScopeComputation: (services) => new ArchScopeComputation(services.arch.descriptions),
      ScopeProvider: (services) => services.arch.scopes,
    },
    validation: {
      DocumentValidator: (services) => new ArchValidator(services.arch.architectures, services.arch.context),
    },
    workspace: {
      AstNodeDescriptionProvider: ({ references, workspace }) => new ArchDescriptions(workspace.AstNodeLocator, references.NameProvider),
      ReferenceDescriptionProvider: (services) => new ArchReferenceDescriptions(services.workspace.AstNodeLocator),
    },
  };
}

/**
 * Creates the language without a language server, for Node or a browser. Without a file system, imports are found only among the documents
 * that the caller adds (`loadArchitecture` does).
 */
export function createArchServices(context: LanguageContext, files: DefaultSharedCoreModuleContext = EmptyFileSystem): ArchServices {
  const shared = inject(createDefaultSharedCoreModule(files), ArchGeneratedSharedModule, archSharedModule(context));
  const services = inject(createDefaultCoreModule({ shared }), ArchGeneratedModule, archModule(context));
  shared.ServiceRegistry.register(services);
  return services;
}

/** The user's settings, as the editor reports them. */
import {
  type ClientCapabilities,
  type Connection,
  DidChangeConfigurationNotification,
  Emitter,
  type Event,
} from 'vscode-languageserver/node'
import { trustChanged } from '../../common/editor/messages.js'
import { getOrMake } from '../../common/util/collections.js'
import { allowPlugAndPlay } from '../../runtime/language/project/plugAndPlay.js'
import type { Style } from '../../runtime/language/questions.js'

interface Section {
  readonly [name: string]: unknown
}

export class Settings {
  readonly #connection: Connection
  readonly #asks: boolean
  readonly #follows: boolean
  readonly #changed = new Emitter<void>()
  readonly #known = new Map<string, Promise<Section>>()

  constructor(connection: Connection, { workspace }: ClientCapabilities) {
    this.#connection = connection
    this.#asks = workspace?.configuration === true
    connection.onDidChangeConfiguration(() => {
      this.#known.clear()
      this.#changed.fire()
    })
    this.#follows = workspace?.didChangeConfiguration?.dynamicRegistration === true
  }

  /** Subscribes to changes. To be called when the editor is ready for requests. */
  follow(): void {
    if (this.#follows) void this.#connection.client.register(DidChangeConfigurationNotification.type)
  }

  /** Fires when the settings may have changed. */
  readonly onChange: Event<void> = this.#changed.event

  /** A section of the settings; empty if the editor has none. */
  section(name: string): Promise<Section> {
    if (!this.#asks) return Promise.resolve({})
    return getOrMake(this.#known, name, () =>
      this.#connection.workspace.getConfiguration(name).then(
        (found: Section | null) => found ?? {},
        () => ({}),
      ),
    )
  }

  /** Style of code and hints. Cells have the settings of TypeScript files. */
  async style(format: { readonly tabSize: number; readonly insertSpaces: boolean } = twoSpaces): Promise<Style> {
    const typescript = await this.section('typescript')
    return {
      tabSize: format.tabSize,
      insertSpaces: format.insertSpaces,
      format: defined(at(typescript, 'format')),
      preferences: preferencesFrom(typescript),
    }
  }
}

const twoSpaces = { tabSize: 2, insertSpaces: true }

/** Converts VS Code's settings to TypeScript's preferences. */
function preferencesFrom(typescript: Section): Section {
  const preferences = at(typescript, 'preferences')
  const hints = at(typescript, 'inlayHints')
  const enabled = (name: string) => at(hints, name).enabled
  const not = (value: unknown) => (value === undefined ? undefined : value === false)
  return defined({
    quotePreference: preferences.quoteStyle,
    importModuleSpecifierPreference: preferences.importModuleSpecifier,
    importModuleSpecifierEnding: preferences.importModuleSpecifierEnding,
    preferTypeOnlyAutoImports: preferences.preferTypeOnlyAutoImports,
    autoImportFileExcludePatterns: preferences.autoImportFileExcludePatterns,
    includeCompletionsForModuleExports: at(typescript, 'suggest').autoImports,
    includeInlayParameterNameHints: enabled('parameterNames'),
    includeInlayParameterNameHintsWhenArgumentMatchesName: not(
      at(hints, 'parameterNames').suppressWhenArgumentMatchesName,
    ),
    includeInlayFunctionParameterTypeHints: enabled('parameterTypes'),
    includeInlayVariableTypeHints: enabled('variableTypes'),
    includeInlayVariableTypeHintsWhenTypeMatchesName: not(at(hints, 'variableTypes').suppressWhenTypeMatchesName),
    includeInlayPropertyDeclarationTypeHints: enabled('propertyDeclarationTypes'),
    includeInlayFunctionLikeReturnTypeHints: enabled('functionLikeReturnTypes'),
    includeInlayEnumMemberValueHints: enabled('enumMemberValues'),
  })
}

function at(section: Section, name: string): Section {
  const value = section[name]
  return typeof value === 'object' && value !== null ? (value as Section) : {}
}

function defined(section: Section): Section {
  return Object.fromEntries(Object.entries(section).filter(([, value]) => value !== undefined && value !== null))
}

/**
 * In an untrusted workspace, no notebook code is evaluated.
 * @param onTrust called when the user grants trust, after which imports may lead to more packages
 * @returns a function that returns true while the workspace is trusted
 */
export function followTrust(connection: Connection, trustedAtStart: boolean, onTrust: () => void): () => boolean {
  let trusted = trustedAtStart
  if (trusted) allowPlugAndPlay()
  connection.onNotification(trustChanged.method, (change: { trusted: boolean }) => {
    trusted = change.trusted
    if (!trusted) return
    allowPlugAndPlay()
    onTrust()
  })
  return () => trusted
}

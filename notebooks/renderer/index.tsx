/**
 * Entry of the notebook renderer for VS Code. Mounts the outputs, and passes messages between them and the extension.
 */
import type { ViewerCommand, ViewerMessage } from '../../server/common/editor/viewer.js'
import { l10n, type Translations } from '../../server/common/util/l10n.js'
import { scrollNotebookTo } from './beside/scrollTo.js'
import { ExtensionHost } from './extensionHost.js'
import type { Host } from './host.js'
import { type Mounted, mount } from './mount.js'
import { rasterised } from './raster.js'

/** The parts of VS Code's output item that this renderer uses. */
export interface OutputItem {
  readonly id: string
  /** Origin of the output, and the translations of the editor's language. Without them the output is in English. */
  readonly metadata?: unknown
  json(): unknown
}
export interface Renderer {
  renderOutputItem(item: OutputItem, element: HTMLElement): void
  /** @param id id of the output; `undefined` for all outputs */
  disposeOutputItem(id?: string): void
}
/**
 * The parts of VS Code's renderer context that this renderer uses. VS Code provides the message functions whenever
 * the editor has messaging, even if no extension listens yet. An exported page has none.
 */
export interface RendererContext {
  postMessage?(message: ViewerMessage): void
  /** Layout function of a page without an extension. */
  layoutChart?: NonNullable<Host['layoutChart']>
  onDidReceiveMessage?(listener: (message: unknown) => void): unknown
}

interface Drawn extends Mounted {
  readonly element: HTMLElement
  /** URI of the cell, if the output is a result and not the overview of a protocol. */
  readonly resultOf: unknown
}

/** VS Code calls this function once in each notebook's webview. */
export function activate(context: RendererContext = {}): Renderer {
  const outputs = new Map<string, Drawn>()
  const extension = new ExtensionHost()
  context.onDidReceiveMessage?.((message) => {
    const command = message as ViewerCommand | null
    if (!command) return
    extension.receive(command)
    if (command.type === 'rasterise') void rasterised(command).then(context.postMessage)
    if (command.type === 'revealResult') {
      const result = [...outputs.values()].find(({ resultOf }) => resultOf === command.cell)
      if (result) scrollNotebookTo(result.element)
    }
    if (command.type !== 'showStep' || !command.moment) return
    for (const { showStep } of outputs.values()) showStep(command.moment)
  })
  const hostOf = (origin: unknown): Host =>
    context.postMessage ? extension.hostOf(context.postMessage, origin) : { layoutChart: context.layoutChart }
  return {
    renderOutputItem(item, element) {
      const { translations, ...origin } = (item.metadata ?? {}) as { translations?: Translations; cell?: string }
      if (translations) l10n.use(translations)
      outputs.get(item.id)?.dispose()
      const value = item.json()
      const resultOf = (value as { type?: string } | null)?.type === 'protocol' ? undefined : origin.cell
      outputs.set(item.id, { ...mount(element, value, hostOf(origin)), element, resultOf })
      context.postMessage?.({ type: 'rendered', origin })
    },
    disposeOutputItem(id) {
      for (const [key, output] of outputs) {
        if (id !== undefined && key !== id) continue
        output.dispose()
        outputs.delete(key)
      }
    },
  }
}

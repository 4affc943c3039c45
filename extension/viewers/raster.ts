/** Makes PNG files from SVG drawings. A page that shows the notebook's outputs or its trace does the drawing. */
import { type Disposable, l10n, type NotebookDocument } from 'vscode'
import type { RasterAnswer } from '../../server/common/wire/editor/viewer.js'
import type { Viewers } from './viewers.js'

/** Time limit for an answer of the page. */
const answerTimeoutMs = 15_000

let requests = 0

/**
 * @param svg text of an SVG file
 * @returns content of a PNG file
 * @throws Error if no page answers, or if the page cannot draw the picture
 */
export async function rasterised(viewers: Viewers, notebook: NotebookDocument, svg: string): Promise<Uint8Array> {
  const request = ++requests
  let listening: Disposable | undefined
  const answer = await new Promise<RasterAnswer | undefined>((resolve) => {
    setTimeout(() => resolve(undefined), answerTimeoutMs)
    listening = viewers.onMessage(({ message }) => {
      if (message.type === 'rasterised' && message.request === request) resolve(message)
    })
    viewers.post(notebook, { type: 'rasterise', request, svg })
  })
  listening?.dispose()
  if (!answer)
    throw new Error(
      l10n.t(
        'A PNG file can only be made while the notebook shows the trace. Scroll to the trace and try again, or export an SVG file.',
      ),
    )
  if ('error' in answer) throw new Error(l10n.t('The PNG file could not be made: {0}', answer.error))
  return Buffer.from(answer.png, 'base64')
}

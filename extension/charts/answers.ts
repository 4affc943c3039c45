/** Answers requests of drawn machines, in outputs and in panels: for layouts, and for places in the source. */
import { type Disposable, type NotebookDocument, Uri } from 'vscode'
import { layoutChart, layoutGraph, placeOfPart } from '../../server/common/editor/messages.js'
import type { Server } from '../client.js'
import { rangeOf } from '../notebook/cellPlaces.js'
import type { OutputOrigin } from '../traces/selectedTrace.js'
import { showSource } from '../viewers/columns.js'
import type { Received, Viewers } from '../viewers/viewers.js'

export const registerCharts = (server: Server, viewers: Viewers): Disposable =>
  viewers.onMessage((received) => answerChart(server, received, server.uriOf(received.notebook.uri)))

/** @param uri URI of the machine's notebook, which need not be open if the machine is in a file */
export async function answerChart(
  server: Server,
  { message, reply, notebook }: Pick<Received, 'message' | 'reply'> & { readonly notebook?: NotebookDocument },
  uri: string,
): Promise<void> {
  if (message.type === 'chartWanted') {
    // Without a chart, the viewer shows the machine as text.
    const chart = await server.request(layoutChart, message.request).catch(() => null)
    reply({ type: 'chart', id: message.id, chart })
  } else if (message.type === 'graphWanted') {
    // Without a layout, the viewer draws a simpler graph.
    const graph = await server.request(layoutGraph, message.request).catch(() => null)
    reply({ type: 'graph', id: message.id, graph })
  } else if (message.type === 'openPart') {
    const { cell } = (message.origin ?? {}) as Partial<OutputOrigin>
    const of = 'states' in message.of ? { ...message.of, cell: cell && server.uriOf(Uri.parse(cell)) } : message.of
    const asked = { notebook: uri, of, part: message.part }
    const place = await server.request(placeOfPart, asked).catch(() => null)
    if (place) await showSource(Uri.parse(place.uri), rangeOf(place.range), notebook)
  }
}

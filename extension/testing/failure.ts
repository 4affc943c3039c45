/** Message for a property that failed. The steps of its trace are shown as a stack, the last step first. */
import { Location, type NotebookCell, Position, type TestItem, TestMessage, TestMessageStackFrame, Uri } from 'vscode'
import { placesOfTrace } from '../../server/common/wire/editor/messages.js'
import type { CheckReport } from '../../server/common/wire/report.js'
import { verdictText } from '../../server/common/wire/trace/reason.js'
import type { Trace } from '../../server/common/wire/trace/trace.js'
import type { Server } from '../client.js'

/** @param name name of the property @param item test that fails because of it */
export async function messageOf(
  server: Server,
  cell: NotebookCell,
  report: CheckReport,
  name: string,
  item: TestItem,
): Promise<TestMessage> {
  const { verdict, expected, trace } = report.properties[name]
  const text = verdictText(report.properties[name])
  const explanations = [trace?.reason ?? trace?.text, trace?.explanation?.text].filter(
    (each) => each !== undefined && !text.includes(each),
  )
  const message = new TestMessage([text, ...explanations].join('\n'))
  // VS Code shows the expected and actual output instead of the message, so set them only if there is no trace to show.
  if (!trace) {
    message.expectedOutput = expected ?? 'holds'
    message.actualOutput = verdict
  }
  if (item.uri && item.range) message.location = new Location(item.uri, item.range)
  if (trace) message.stackTrace = await framesOf(server, cell, report.protocol, trace)
  return message
}

async function framesOf(
  server: Server,
  { notebook, document }: NotebookCell,
  protocol: string,
  trace: Trace,
): Promise<TestMessageStackFrame[]> {
  const asked = { notebook: server.uriOf(notebook.uri), cell: server.uriOf(document.uri), protocol, trace }
  const places = await server.request(placesOfTrace, asked).catch(() => null)
  return trace.steps
    .map(({ text }, index) => {
      // If a step takes several transitions, the last one leads to the new state.
      const at = places?.steps[index]?.at(-1)
      const position = at && new Position(at.range.start.line, at.range.start.character)
      return new TestMessageStackFrame(`${index + 1}. ${text}`, at && Uri.parse(at.uri), position)
    })
    .reverse()
}

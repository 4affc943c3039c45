/** A counterexample of a notebook in the real server, and the requests that the view of a held run makes about it. */
import { cellOutput, runCells, walk } from '../../../../server/common/editor/messages.js'
import type { WalkAnswer, WalkRequest } from '../../../../server/common/report/exploring/exploring.js'
import type { CellOutput } from '../../../../server/common/report/output.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import type { EditedNotebook, Editor } from './editor.js'

/** Runs a cell, and holds the first trace of its `nth` check. */
export async function holdRun({ connection }: Editor, notebook: EditedNotebook, index: number, nth = 0) {
  const reports: CheckReport[] = []
  const listening = connection.onNotification(cellOutput.method, ({ output }: { output: CellOutput }) => {
    if (output.type === 'check') reports.push(output.report)
  })
  const cell = notebook.cell(index)
  await connection.sendRequest(runCells.method, { notebook: notebook.uri, cells: [cell] })
  listening.dispose()
  const { protocol, properties } = reports[nth]
  const trace = Object.values(properties).find((each) => each.trace)!.trace!
  const ask = (asked: WalkRequest) => connection.sendRequest<WalkAnswer>(walk.method, { notebook: notebook.uri, asked })
  const adaptation = { do: 'adapt', protocol, trace, call: { cell, nth } } as const
  return { trace, ask, adaptation, adapt: () => ask(adaptation) }
}

export function walkedIn(answer: WalkAnswer): Extract<WalkAnswer, { exploration: object }> {
  if ('exploration' in answer) return answer
  throw new Error('gone' in answer ? answer.gone : answer.fault)
}

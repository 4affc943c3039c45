/** Makes the starter notebook of a machine: TypeScript's thread proposes it, and a kernel of its own tries it. */

import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import type { FirstNotebook, MachineChoice, TrialStage } from '../../common/editor/firstNotebook.js'
import type { KernelSettings } from '../../runtime/execution/session.js'
import { xstateRefusalOf } from '../../runtime/language/project/importGraph.js'
import type { TypeService } from '../../runtime/language/types/typeServiceThread.js'
import { CellRunner, guardedLoad } from './cellRunner.js'
import type { Draft } from './draft.js'
import { notebookText } from './notebookText.js'
import { repair } from './trial/repair.js'
import type { TrialOutcome } from './trial/trials.js'

export interface TrialOptions {
  /** Without trust, there is no trial. */
  readonly kernel: KernelSettings
  readonly signal: AbortSignal
  /** Called once for each stage. */
  progress(stage: TrialStage): void
}

/**
 * @returns `undefined` if TypeScript's thread has ended without an answer
 * @throws Error if the machine's version of XState is not supported
 */
export async function proposeNotebook(
  types: TypeService,
  choice: MachineChoice,
  options: TrialOptions,
): Promise<FirstNotebook | undefined> {
  const refusal = xstateRefusalOf(choice.path)
  if (refusal) throw new Error(refusal)
  const answer = await besideFile(types, choice.path, (place) => types.ask('firstNotebook', place, choice))
  if (!answer || 'machines' in answer) return answer
  const { path, draft } = answer
  const isTried = options.kernel.trusted() && !existsSync(path)
  return { path, text: notebookText(isTried ? await tryInKernel(path, draft, options) : draft) }
}

/** Opens an empty, temporary notebook beside a file, so that types resolve as they will in the real one. */
export async function besideFile<T>(
  types: TypeService,
  path: string,
  ask: (place: { notebook: string; cell: string }) => Promise<T>,
): Promise<T> {
  const uri = randomUUID()
  types.update({ uri, path: `${path}.protocol.md`, cells: [] })
  try {
    return await ask({ notebook: uri, cell: '' })
  } finally {
    types.close(uri)
  }
}

async function tryInKernel(
  notebook: string,
  draft: Draft,
  { kernel, signal, ...options }: TrialOptions,
): Promise<Draft> {
  if (signal.aborted) return draft
  const runner = new CellRunner(notebook, kernel)
  // The user has not asked to run the file yet, so even its top level is guarded, also when an edit reloads it.
  const load = () =>
    runner.evaluate(`import { withoutEffects } from 'protocol-notebook'
${guardedLoad(`await withoutEffects(() => import(${JSON.stringify(`./${draft.file}`)}))`)}`)
  const stages = new Set<TrialStage>()
  const progress = (stage: TrialStage) => {
    if (!stages.has(stage)) options.progress(stage)
    stages.add(stage)
  }
  const run = async (text: string): Promise<TrialOutcome> => {
    if ((await load()).refusal === undefined) return runner.evaluate(text)
    progress('unloadable')
    return {}
  }
  signal.addEventListener('abort', runner.stop)
  try {
    progress('trying')
    return await repair(draft, { run, progress })
  } finally {
    signal.removeEventListener('abort', runner.stop)
    await runner.stop()
  }
}

/** Makes the starter notebook of a machine: TypeScript's thread proposes it, and a kernel of its own tries it. */
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import type { Draft, DraftRequest } from '../language/init/draft.js'
import { notebookText } from '../language/init/notebookText.js'
import { repair } from '../language/init/trial/repair.js'
import type { Outcome, TrialHost } from '../language/init/trial/trials.js'
import { xstateRefusalOf } from '../language/project/importGraph.js'
import type { TypeService } from '../language/types/typeServiceThread.js'
import type { FirstNotebook, MachineChoice, TrialStage } from '../wire/editor/firstNotebook.js'
import { NotebookSession, type SessionOptions, silence } from './session.js'

export interface TrialOptions {
  /** Without trust, there is no trial. */
  readonly kernel: Pick<SessionOptions, 'kernelPath' | 'memoryLimitBytes' | 'trusted'>
  readonly signal: AbortSignal
  /** Called once for each stage. */
  progress(stage: TrialStage): void
}

/** A trial is bounded by its work and its processor time. This ends one whose code never returns. */
const maxTrialMilliseconds = 120_000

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
  // Open an empty, temporary notebook beside the file, so that types resolve as they will in the real one.
  const uri = randomUUID()
  types.update({ uri, path: `${choice.path}.protocol.md`, cells: [] })
  const ask = (request: DraftRequest) => types.ask('firstNotebook', { notebook: uri, cell: '' }, request)
  const propose: TrialHost['propose'] = async (breadth) => {
    const answer = await ask({ ...choice, ...breadth })
    return answer && 'draft' in answer ? answer.draft : undefined
  }
  try {
    const answer = await ask(choice)
    if (!answer || 'machines' in answer) return answer
    const { path, draft } = answer
    const isTried = options.kernel.trusted() && !existsSync(path)
    return { path, text: notebookText(isTried ? await tryInKernel(path, draft, propose, options) : draft) }
  } finally {
    types.close(uri)
  }
}

async function tryInKernel(
  notebook: string,
  draft: Draft,
  propose: TrialHost['propose'],
  { kernel, signal, ...options }: TrialOptions,
): Promise<Draft> {
  let outcome: Outcome = {}
  let isOver = signal.aborted
  const session = new NotebookSession(
    {
      ...kernel,
      notebook: basename(notebook),
      folder: dirname(notebook),
      onTried(answer) {
        outcome = { ...outcome, ...answer }
      },
    },
    {
      ...silence,
      output(_, output) {
        if (output.type === 'check') outcome = { report: output.report }
        if (output.type === 'error' && !outcome.report)
          outcome = { ...outcome, refusal: output.error.message, cure: output.error.cure }
      },
      status(status) {
        isOver ||= status === 'dead'
      },
    },
  )
  const evaluate = async (text: string): Promise<Outcome> => {
    outcome = {}
    if (!isOver) await session.run([{ id: 'trial', text }], ['trial'])
    return outcome
  }
  // The user has not asked to run the file yet, so even its top level is guarded, also when an edit reloads it.
  // Its exit listeners would run unguarded when the trial is cancelled.
  const load = () =>
    evaluate(`import { withoutEffects } from 'protocol-notebook'
const own = process.listeners('exit')
try {
  await withoutEffects(() => import(${JSON.stringify(`./${draft.file}`)}))
} finally {
  for (const listener of process.listeners('exit')) if (!own.includes(listener)) process.off('exit', listener)
}`)
  const stages = new Set<TrialStage>()
  const progress = (stage: TrialStage) => {
    if (!stages.has(stage)) options.progress(stage)
    stages.add(stage)
  }
  const run = async (text: string): Promise<Outcome> => {
    if ((await load()).refusal === undefined) return evaluate(text)
    progress('unloadable')
    return {}
  }
  const stop = () => {
    isOver = true
    return session.dispose()
  }
  const timer = setTimeout(stop, maxTrialMilliseconds)
  signal.addEventListener('abort', stop)
  try {
    progress('trying')
    return await repair(draft, { run, propose: async (breadth) => (isOver ? undefined : propose(breadth)), progress })
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', stop)
    await stop()
  }
}

/**
 * Reads a trace of handlers as a database's manual shows a race: a column for each run, and a row for each statement.
 * A statement stands where it ends. Only if it matters that it has begun earlier does it get a row there, too.
 */

import { messagesOf } from '../../../report/trace/actions.js'
import type { NodeId, Trace, TraceAwait, TraceStep } from '../../../report/trace/trace.js'
import { getOrMake } from '../../../util/collections.js'
import type { JsonValue } from '../../../util/json.js'
import { l10n } from '../../../util/l10n.js'
import { eventText, valueText, watcherChangesText } from '../../values.js'
import { failedCallText, isAboutFailure } from '../awaits.js'
import { happeningText } from '../happening.js'
import { evidenceOf } from '../notes/evidence.js'
import { type Runs, runsOf } from '../runs.js'
import { emittedIn } from '../skippedActions.js'
import { startOf } from '../stepNumbers.js'
import { type Call, callsOf, isRequest } from './calls.js'
import { errorText, requestText, resultOf, waitText } from './callTexts.js'
import { contentsAt, type Effect, effectsOf, isDatabase } from './contents.js'
import { type Column, type Entry, type Paragraph, type Schedule, type Sentence, type Span, say } from './entries.js'
import { effectsOnRead, isWrite } from './reads.js'
import { type Miss, Sessions, type Wait } from './sessions.js'
import { withShortUuids } from './uuids.js'

/** A statement that sees locks without waiting for them. */
const probesLocks = /\b(skip locked|nowait|pg_try_advisory)/i

function addToOneTable(...calls: readonly [Call, Call]): boolean {
  const [a, b] = calls.map(
    ({ request: { statement } }) => (statement && /\b(in|up)sert\b/i.test(statement.text) && statement.tables) || [],
  )
  return a.some((table) => b.includes(table))
}

/** What a call commits in a step. */
interface Commit {
  readonly step: number
  readonly writer: Call
  readonly effects: readonly Effect[]
}

const effectsText = (effects: readonly Effect[]): string => effects.map(({ text }) => text).join('; ')

interface CallEntry extends Entry {
  readonly call?: Call
}

export function scheduleOf(trace: Trace): Schedule {
  const scheduler = new Scheduler(trace)
  return { columns: scheduler.columns, entries: scheduler.entries(), spans: scheduler.spans }
}

class Scheduler {
  readonly columns: readonly Column[]
  readonly spans: Span[] = []
  readonly #runs = new Map<NodeId, Runs | undefined>()
  readonly #calls: readonly Call[]
  readonly #sessions: Sessions
  readonly #waits: ReadonlyMap<Call, readonly Wait[]>
  /** By step: the call to which the changes of the service are due. */
  readonly #causes = new Map<number, Call>()
  /** In the order of their steps. */
  readonly #commits: readonly Commit[]

  constructor(readonly trace: Trace) {
    const handlers = trace.nodes.filter(({ id }) => !trace.services?.includes(id))
    this.columns = handlers.flatMap(({ id: node }): Column[] => {
      const runs = runsOf(trace, node)
      this.#runs.set(node, runs)
      if (!runs) return [{ node, run: 1, name: node }]
      return Array.from({ length: runs.count }, (_, at) => ({ node, run: at + 1, name: `${node} #${at + 1}` }))
    })
    this.#calls = callsOf(trace)
    this.#sessions = new Sessions(trace, this.#calls)
    this.#waits = new Map(this.#calls.map((call) => [call, this.#sessions.waitsOf(call)]))
    for (const call of this.#calls) this.#causes.set(call.arrives, call)
    for (const call of this.#calls) if (call.ends && !call.isDropped) getOrMake(this.#causes, call.ends, () => call)
    this.#commits = [...this.#causes]
      .map(([step, writer]) => ({ step, writer, effects: effectsOf(trace, step, writer.request.to) }))
      .filter(({ effects }) => effects[0]?.table)
      .sort((a, b) => a.step - b.step)
  }

  entries(): Schedule['entries'] {
    const { trace } = this
    const all: CallEntry[] = [
      { step: 0, column: undefined, paragraphs: [say('quiet', startOf(trace)), ...contentsAt(trace, 0)] },
      ...this.#ofStart(),
      ...trace.steps.flatMap((step, index) => this.#ofStep(step, index + 1)),
      ...this.#calls.flatMap((call) => this.#ofCall(call)),
    ]
    const entries: CallEntry[] = []
    for (const entry of all.sort((a, b) => a.step - b.step)) {
      const { call } = entry
      const paragraphs = entry.paragraphs.map((each) =>
        'text' in each ? say(each.tone, withShortUuids(trace, each.text)) : each,
      )
      // The parts of a statement are one row if nothing comes between them.
      const earlier = call && entries.at(-1)?.call === call && entries.pop()
      entries.push({ ...entry, paragraphs: earlier ? [...earlier.paragraphs, ...paragraphs.slice(1)] : paragraphs })
    }
    for (const [call, parts] of Map.groupBy(entries, ({ call }) => call)) if (call) this.#addSpans(call, parts)
    return Map.groupBy(entries, ({ step }) => step)
  }

  #ofStart(): Entry[] {
    return (this.trace.initial.awaits ?? []).filter(isPause).map((awaited) => ({
      step: 0,
      column: this.#columnOf(awaited),
      awaited,
      paragraphs: [this.#pauseNote(awaited)],
    }))
  }

  #columnOf({ node, run }: Pick<TraceAwait, 'node' | 'run'>): number {
    return this.columns.findIndex((each) => each.node === node && each.run === run)
  }

  #nameOf({ awaited }: Call): string {
    return this.columns[this.#columnOf(awaited)].name
  }

  #addSpans(call: Call, parts: readonly Entry[]): void {
    const column = this.#columnOf(call.awaited)
    for (const [at, { step: from, paragraphs }] of parts.entries()) {
      const kind = Object(paragraphs.at(-1)).tone === 'wait' ? 'wait' : 'statement'
      if (from !== call.ends) this.spans.push({ kind, column, from, to: parts[at + 1]?.step ?? call.ends })
    }
    const [before, after] = this.#levelsAround(call)
    if (after && !before)
      this.spans.push({ kind: 'transaction', column, from: parts[0].step, to: this.#sessions.endOfTransaction(call) })
  }

  #levelsAround(call: Call): (string | undefined)[] {
    return [call.arrives - 1, call.arrives].map((step) => this.#sessions.at(step, call)?.isolation)
  }

  #ofCall(call: Call): CallEntry[] {
    const { request, awaited, arrives, ends, reply, isDropped } = call
    const text = requestText(request)
    const waits = this.#waits.get(call) ?? []
    const misses = this.#sessions.missesOf(call)
    const start: Paragraph[] = [say('statement', text), ...this.#levelNotes(call, text)]
    const later: { step: number; paragraph: Paragraph }[] = []
    const add = (step: number, paragraphs: readonly Paragraph[]) =>
      later.push(...paragraphs.map((paragraph) => ({ step, paragraph })))
    if (ends !== arrives) {
      start.push(...this.#effects(arrives, request.to))
      if (misses.some(({ step }) => step > arrives) && !/repeatable|serial/.test(this.#levelsAround(call)[0] ?? ''))
        start.push(say('quiet', l10n.t('takes its snapshot')))
      if (!isDatabase(this.trace, request.to))
        start.push(say('wait', l10n.t('{0} waits for {1}', this.#nameOf(call), request.to)))
    }
    for (const wait of waits) {
      const holder = wait.taker ? this.#nameOf(wait.taker) : wait.holder
      add(wait.step, [say('wait', waitText(this.#nameOf(call), holder, wait))])
    }
    if (ends !== undefined && !isDropped) {
      const result = reply ? this.#result(call) : []
      const effects = this.#causes.get(ends) === call ? this.#effects(ends, request.to) : []
      const hasUpdated = result.some((each) => 'text' in each && /^→ UPDATE [1-9]/.test(each.text))
      if (hasUpdated && effects.length === 0 && !this.#levelsAround(call)[0])
        effects.push(say('quiet', l10n.t('writes the values that are already there')))
      const races = [
        ...misses.map((miss) => this.#missNote(call, miss)),
        ...this.#earlyReadNotes(call, ends),
        ...this.#staleReadNotes(call, ends),
      ]
      const outcome = [...result, ...races, ...effects]
      add(ends, outcome.length === 0 && ends !== arrives ? [say('result', `→ ${l10n.t('done')}`)] : outcome)
    }
    const first = this.#firstStepOf(call)
    const parts = Map.groupBy([...start.map((paragraph) => ({ step: first, paragraph })), ...later], ({ step }) => step)
    return [...parts].map(([step, part]) => ({
      step,
      call,
      awaited,
      column: this.#columnOf(awaited),
      paragraphs: [...(step === first ? [] : [say('resumed', text)]), ...part.map(({ paragraph }) => paragraph)],
    }))
  }

  /** The step of the first row of a call. */
  #firstStepOf(call: Call): number {
    const { request, arrives, ends, isDropped } = call
    const beginsApart =
      ends === undefined ||
      isDropped ||
      !isDatabase(this.trace, request.to) ||
      this.#waits.get(call)?.length ||
      this.#sessions.missesOf(call).some(({ step }) => step > arrives) ||
      this.#isInTheWay(call, ends)
    return beginsApart ? arrives : ends
  }

  /** Does another statement run into its locks before it ends, or overtake its sequence number? */
  #isInTheWay(call: Call, ends: number): boolean {
    if (ends === call.arrives) return false
    return this.#calls.some((other) => {
      if (other === call || other.arrives > ends || (other.ends ?? ends) < call.arrives) return false
      const waits = this.#waits.get(other)?.some(({ step, taker }) => taker === call && step < ends)
      const overtakes = other.arrives > call.arrives && addToOneTable(call, other)
      return waits || overtakes || probesLocks.test(JSON.stringify(other.request.statement ?? ''))
    })
  }

  #result({ request, reply }: Call): Paragraph[] {
    const isEmpty = (each: Paragraph) => 'text' in each && each.text === '→ []' && request.statement?.tables
    return resultOf(this.trace, reply!).map((each) => (isEmpty(each) ? say('result', `→ ${l10n.t('no rows')}`) : each))
  }

  /** The level of a transaction that a statement begins without naming it. */
  #levelNotes(call: Call, text: string): Sentence[] {
    const [before, after] = this.#levelsAround(call)
    if (before || !after || text.toLowerCase().includes(after)) return []
    return [say('quiet', /^(begin|start)\b/i.test(text) ? after : l10n.t('begins a transaction: {0}', after))]
  }

  #missNote({ request }: Call, { step, tables }: Miss): Sentence {
    const writer = this.#causes.get(step)
    const effects = effectsOf(this.trace, step, request.to).filter(({ table = '' }) => tables.includes(table))
    const what = effectsText(effects) || tables[0]
    const who = writer ? this.#nameOf(writer) : request.to
    return say('wait', l10n.t("its snapshot does not see {0}'s commit in step {1}: {2}", who, step, what))
  }

  /** What others commit after a read has ended, as far as it would have mattered to that. */
  #commitsAfter(read: Call): Commit[] {
    return this.#commits.flatMap(({ step, writer, effects: all }) => {
      const isLater = step > (read.ends ?? step) && writer.request.to === read.request.to
      const effects = isLater && this.#nameOf(writer) !== this.#nameOf(read) ? effectsOnRead(read, all) : []
      return effects.length > 0 ? { step, writer, effects } : []
    })
  }

  /** Do the rows above a read show the statement or the write that this commit makes visible? */
  #isUnderWay({ writer, effects }: Commit, step: number): boolean {
    if (this.#levelsAround(writer)[0]) return this.#sessions.hasWrittenSince(step, writer, effects[0].table)
    return this.#firstStepOf(writer) < step
  }

  /** For a read that comes too early for a write that is under way. */
  #earlyReadNotes(read: Call, ends: number): Sentence[] {
    return this.#commitsAfter(read)
      .filter((commit) => this.#isUnderWay(commit, ends))
      .map(({ step, writer, effects }) =>
        say(
          'wait',
          l10n.t('does not see what {0} commits in step {1}: {2}', this.#nameOf(writer), step, effectsText(effects)),
        ),
      )
  }

  /** For a run's first write after a commit has outdated its last read of a table. No commit is reported twice. */
  #staleReadNotes(write: Call, ends: number): Sentence[] {
    if (!isWrite(write)) return []
    const own = this.#earlierCallsOf(write)
    const told = this.#sessions.missesOf(write).map(({ step }) => step)
    const lastWrite = own.findLast(isWrite)?.ends ?? 0
    const isLast = (read: Call) =>
      read ===
      own.findLast(
        (each) => !isWrite(each) && String(each.request.statement?.tables) === String(read.request.statement?.tables),
      )
    return own.filter(isLast).flatMap((read) =>
      this.#commitsAfter(read)
        .filter(({ step }) => lastWrite < step && step < ends && !told.includes(step))
        .filter((commit) => !this.#isUnderWay(commit, read.ends!))
        .map(({ writer, effects }) =>
          say(
            'wait',
            l10n.t(
              'since its read in step {0}, {1} has committed {2}',
              read.ends!,
              this.#nameOf(writer),
              effectsText(effects),
            ),
          ),
        ),
    )
  }

  /** The calls of the same run that have ended before a call. Runs that follow each other share a column. */
  #earlierCallsOf(call: Call): Call[] {
    const { node, run } = call.awaited
    const { states } = evidenceOf(this.trace)
    const isRunning = (step: number) =>
      this.#runs.get(node)?.underWay[step].has(run) ?? states[step][node].value === 'running'
    let start = call.arrives
    while (start >= 0 && isRunning(start)) start--
    return this.#calls.filter(
      (each) =>
        this.#nameOf(each) === this.#nameOf(call) && each.arrives > start && (each.ends ?? call.arrives) < call.arrives,
    )
  }

  /** What a step changes in a node, and what it chooses there. */
  #effects(number: number, node: NodeId): Sentence[] {
    const step = this.trace.steps[number - 1]
    const isOfDatabase = isDatabase(this.trace, node)
    // A database chooses only whose turn it is.
    const chosen = isOfDatabase ? [] : (step.chosen ?? []).filter((choice) => !isAboutFailure(choice))
    return [
      say('change', chosen.length > 0 ? l10n.t('chooses {0}', chosen.map(valueText).join(', ')) : ''),
      ...effectsOf(this.trace, number, node).map(({ text, tone = 'change' }) =>
        say(tone, isOfDatabase ? l10n.t('commits {0}', text) : text),
      ),
      say('change', watcherChangesText(step)),
    ].filter(({ text }) => text)
  }

  /** All that a step does apart from serving calls. */
  #ofStep(step: TraceStep, number: number): Entry[] {
    const { trace } = this
    const { action, awaited } = step
    const across = (tone: Sentence['tone'], ...rest: Sentence[]): Entry[] => [
      { step: number, column: undefined, paragraphs: [say(tone, happeningText(trace, step)), ...rest] },
    ]
    const message = 'message' in action ? messagesOf(trace).get(action.message) : undefined
    if (message?.awaited && (action.type === 'lose' || ('handled' in action && !action.handled))) {
      const text = isRequest(message)
        ? l10n.t('{0} does not reach {1}', requestText(message), message.to)
        : l10n.t('the reply of {0} is lost', message.from)
      return [{ step: number, column: this.#columnOf(message.awaited), paragraphs: [say('fault', text)], awaited }]
    }
    if (!('node' in action)) return across(/^(tick|heal|stabilise)$/.test(action.type) ? 'quiet' : 'fault')
    const { node } = action
    if (action.type === 'crash') return across('fault')
    if (action.type === 'restart') return across('quiet')
    if (trace.services?.includes(node)) {
      if (this.#causes.has(number)) return []
      const effects = this.#effects(number, node)
      // A database rolls back when a client has left, which its tables do not show.
      const isIdle = action.type === 'timer' || (message?.type === 'disconnected' && !step.sessions)
      return isIdle && effects.length === 0 ? [] : across('quiet', ...effects)
    }
    return this.#ofHandler(step, number, node)
  }

  /** A promise that runs share lets several of them go on in one step. */
  #ofHandler(step: TraceStep, number: number, node: NodeId): Entry[] {
    const runs = this.#runs.get(node)
    const acting = runs?.acting[number] ?? 1
    const had = [...new Set([acting, ...(runs?.underWay[number - 1] ?? [])])].sort((a, b) => a - b)
    const gone = had.filter((run) => !runs?.underWay[number].has(run))
    const ends = emittedIn(step)
    return had.flatMap((run) => {
      const column = this.#columnOf({ node, run })
      const pauses = (step.awaits ?? []).filter((each) => each.run === run && isPause(each))
      const paragraphs = [
        ...(run === acting ? [...this.#causeOf(step), ...this.#effects(number, node)] : []),
        ...ends.filter((_, at) => run === (gone.length === ends.length ? gone[at] : acting)).map(endOf),
        ...pauses.map((pause) => this.#pauseNote(pause)),
      ]
      const awaited = step.failedCalls && run === acting ? step.awaited : pauses[0]
      return paragraphs.length > 0 ? { step: number, column, paragraphs, awaited } : []
    })
  }

  #pauseNote(pause: TraceAwait): Sentence {
    const { name } = this.columns[this.#columnOf(pause)]
    return pause.call === 'sleep'
      ? say('quiet', l10n.t('sleeps'))
      : say('wait', l10n.t('{0} waits for {1}', name, pause.call))
  }

  /** Why a handler acts, unless a reply has come. */
  #causeOf({ action, awaited, failedCalls }: TraceStep): Sentence[] {
    if (failedCalls) return failedCalls.map((call) => say('fault', failedCallText(call)))
    if (action.type === 'input') return [say('quiet', l10n.t('begins: {0}', eventText(action.event)))]
    if (action.type !== 'timer') return []
    return [say('quiet', awaited ? l10n.t('goes on') : l10n.t('begins again'))]
  }
}

/** Is it a sleep, or a wait such as for `a connection of a pool of 2`, rather than a call such as `db.save`? */
const isPause = ({ call }: TraceAwait): boolean => !/^\S+\./.test(call)

function endOf(event: JsonValue): Sentence {
  const { type, value, error } = Object(event)
  if (type === 'threw') return say('fault', l10n.t('throws: {0}', errorText(error)))
  if (type !== 'returned') return say('change', l10n.t('emits {0}', eventText(event)))
  const text = valueText(value)
  return say('end', text === 'undefined' ? l10n.t('returns') : l10n.t('returns {0}', text))
}

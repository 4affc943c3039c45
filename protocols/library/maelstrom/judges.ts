/** Monitors that judge the answers of an exercise. */
import { assign, setup } from 'xstate'
import type { Message } from '../../model/index.js'
import { type Body, type Exchange, type Exercise, isResult, textOf } from './exercise.js'
import { extended, type History, packed, unpacked } from './history.js'

type Seen = Message<
  | { type: 'asked'; request: Body }
  | { type: 'answered'; exchange: Exchange }
  | { type: 'unanswered'; text: string }
  | { type: 'over' }
>

/** By type of request: its errors so far; `null` once one has succeeded. */
type Errors = { readonly [type: string]: { readonly count: number; readonly text: string } | null }

interface Judging {
  readonly errors: Errors
  readonly requests: History<string>
  readonly exchanges: History<string>
  readonly fault: string | undefined
}

type Rules = Pick<Exercise<string, never>, 'fault' | 'resultCodes' | 'consistency'>

/**
 * A monitor whose output is the first fault.
 *
 * @param remembers whether it keeps all requests and answers, which makes each step slower
 * @param needsEnd whether a run that is cut short leaves it undecided
 * @param faultIn gets an event, and what came before it
 */
const judge = (
  rules: Rules,
  { remembers, needsEnd }: { readonly remembers: boolean; readonly needsEnd: boolean },
  faultIn: (event: Seen, before: Judging) => string | undefined,
) =>
  setup({
    types: { context: {} as Judging, events: {} as Seen, output: {} as string },
    guards: { isWrong: ({ context }) => context.fault !== undefined },
    actions: {
      judge: assign(({ context, event }) => ({
        fault: faultIn(event, context),
        ...(event.type === 'answered' && { errors: tallied(context.errors, event.exchange, rules) }),
        ...(remembers && event.type === 'asked' && { requests: extended(context.requests, packed(event.request)) }),
        ...(remembers &&
          event.type === 'answered' && { exchanges: extended(context.exchanges, packed(event.exchange)) }),
      })),
    },
  }).createMachine({
    context: { errors: {}, requests: [], exchanges: [], fault: undefined },
    output: ({ context }) => context.fault ?? '',
    initial: 'watching',
    states: {
      watching: {
        tags: needsEnd ? ['pending'] : [],
        on: {
          asked: { actions: 'judge' },
          answered: { actions: 'judge' },
          unanswered: { actions: 'judge' },
          over: { target: 'ended', actions: 'judge' },
        },
        always: { guard: 'isWrong', target: 'wrong' },
      },
      ended: { always: { guard: 'isWrong', target: 'wrong' } },
      wrong: { type: 'final', tags: 'violation' },
    },
  })

function wrongAnswer({ fault }: Rules, event: Seen, { errors, exchanges, requests }: Judging): string | undefined {
  if (event.type === 'over') return onlyErrors(errors)
  if (event.type !== 'answered' || event.exchange.answer.type === 'error') return undefined
  const { node, request, answer } = event.exchange
  return isResult(request, answer)
    ? fault(event.exchange, unpacked(exchanges), unpacked(requests))
    : `${node} answers "${request.type}" with "${answer.type}". It must be "${request.type}_ok" or "error".`
}

/** Judges all answers of a workload that has no consistency model. */
export const answersJudge = (rules: Rules) =>
  judge(rules, { remembers: true, needsEnd: true }, (event, before) => wrongAnswer(rules, event, before))

/** Judges timeouts, and for a consistency model also the form of the answers, which the model cannot see. */
export const formJudge = (rules: Rules) =>
  judge(rules, { remembers: false, needsEnd: rules.consistency !== undefined }, (event, before) => {
    if (event.type === 'unanswered') return event.text
    return rules.consistency && wrongAnswer(rules, event, before)
  })

/** How many requests of one type may fail in a run in which only other types succeed. */
const mostErrors = 10

function tallied(errors: Errors, { node, request, answer }: Exchange, { resultCodes }: Rules): Errors {
  const { type } = request
  const before = errors[type]
  if (before === null) return errors
  if (isResult(request, answer, resultCodes)) return { ...errors, [type]: null }
  const text = `${node} answers "${type}" with errors only: ${textOf(answer)}.`
  return { ...errors, [type]: { count: (before?.count ?? 0) + 1, text } }
}

/** Nodes that refuse everything break no other rule. Judged at the end, because a cluster may first elect a leader. */
function onlyErrors(errors: Errors): string | undefined {
  const all = Object.values(errors)
  const allowed = all.includes(null) ? mostErrors : 0
  return all.find((one) => one && one.count > allowed)?.text
}

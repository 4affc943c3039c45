import type { ProofFact, Situation, ValuePattern } from '../../../../common/report/proof.js'
import { capital, listed, plural, withArticle } from '../../../../common/util/amounts.js'

export function sentenceOf(fact: ProofFact): string {
  const { of } = fact
  const one = of.node ?? withArticle(of.role)
  const hasBoth = of.states && of.sent.length > 0
  const subject = hasBoth ? `Once it has sent ${sentText(of)}, ${one}` : (of.node ?? capital(one))
  const staying = of.next ? `${subject} that stays ${stateText(of.next)}` : subject
  switch (fact.kind) {
    case 'needs':
      return `${subject} ${predicateOf(of, '')} only after ${needsText(fact)}${hasBoth ? ' at some earlier time' : ''}.`
    case 'never': {
      const { other } = fact
      if (!other) return `${subject} ${predicateOf(of, 'never ')}.`
      const condition = of.states ? `While ${one} ${predicateOf(of, '')}` : `Once ${one} has sent ${sentText(of)}`
      if (other.node) return `${condition}, ${other.node} ${predicateOf(other, 'never ')}.`
      return `${condition}, no ${other.role === of.role ? 'other ' : ''}${other.role} ${predicateOf(other, '')}.`
    }
    case 'oneReceiver':
      return `${subject} sends ${sentText(of)} to at most one node.`
    case 'values':
      return fact.values
        ? `${subject}’s ${codeSpan(unprefixed(fact.key))} is always ${listed(fact.values.map(codeSpan), 'or')}.`
        : `${subject}’s ${codeSpan(unprefixed(fact.key))} takes at most ${plural(fact.count, 'value')}.`
    case 'changes': {
      const changes = fact.changes.map(([before, after]) => `from ${codeSpan(before)} to ${codeSpan(after)}`)
      const key = codeSpan(unprefixed(fact.key))
      return changes.length > 0
        ? `${staying} changes ${key} only ${listed(changes, 'or')}.`
        : `${staying} never changes ${key}.`
    }
    case 'keeps':
      return `${staying} never changes ${codeSpan(unprefixed(fact.key))} once it is ${listed(fact.values.map(codeSpan), 'or')}.`
    case 'budget':
      return `The nodes share a budget of ${fact.max} for ${fact.name}.`
  }
}

const codeSpan = (text: string): string => `\`${text}\``
const unprefixed = (key: string): string => key.slice(key.indexOf('.') + 1)
const isContextKey = (key: string): boolean => key.startsWith('context.')

function predicateOf(situation: Situation, never: 'never ' | ''): string {
  const { states, next } = situation
  if (!states) return `${never}sends ${sentText(situation)}`
  if (next) return `${never}goes from being ${stateText(states[0])} to being ${stateText(next)}`
  const hasOnlyValues = states.every((each) => Object.keys(each).length > 0 && Object.keys(each).every(isContextKey))
  const either = states.length > 1 ? 'either ' : ''
  return hasOnlyValues
    ? `${never}has ${either}${states.map(contextText).join(' or ')}`
    : `is ${never}${either}${states.map(stateText).join(' or ')}`
}

function sentText({ sent }: Situation): string {
  const all = listed(sent.map(({ message, to }) => (to ? `${codeSpan(message)} to ${to}` : codeSpan(message))))
  return sent.length === 1 ? all : `${sent.length === 2 ? 'both' : 'all of'} ${all}`
}

/** Formats context values as one code span, so that it is clear what an adjacent "or" joins. */
function contextText(pattern: ValuePattern): string {
  const keys = Object.keys(pattern).filter(isContextKey)
  return keys.length > 0 ? codeSpan(keys.map((key) => `${unprefixed(key)} ${pattern[key]}`).join(', ')) : ''
}

/** Describes a state as a phrase that can follow "is", such as "in `leader` with `term 2`". */
function stateText(pattern: ValuePattern): string {
  const traits = Object.keys(pattern)
    .filter((key) => !isContextKey(key))
    .map((key) => {
      const isTrue = pattern[key] === 'true'
      if (key.startsWith('matches.')) return `${isTrue ? 'in' : 'outside'} ${codeSpan(unprefixed(key))}`
      if (key.startsWith('hasTag.'))
        return `in a state ${isTrue ? 'with' : 'without'} the tag ${codeSpan(unprefixed(key))}`
      if (key === 'is.up' && !isTrue) return 'down'
      return `${isTrue ? '' : 'not '}${unprefixed(key)}`
    })
  return [listed(traits) || 'in any state', contextText(pattern)].filter(Boolean).join(' with ')
}

function needsText({ messages, senders, majority, budgets }: Extract<ProofFact, { kind: 'needs' }>): string {
  const share = majority ? ` (${majority.withItself ? 'with itself, ' : ''}a majority of ${majority.of})` : ''
  const from = senders > 1 ? ` from at least ${senders} nodes${share}` : ''
  const received = `receiving ${listed(messages.map(codeSpan), 'or')}${from}`
  const used = budgets.map(({ name, uses }) => (uses > 1 ? `${name} (${uses} times)` : name))
  return [...(messages.length > 0 ? [received] : []), ...used].join(', or after ')
}

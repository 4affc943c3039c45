/** Renders the starter notebook of a machine. */

import type { Draft, Source } from './draft.js'
import { written, writtenKey, writtenObject } from './reading/code.js'
import { hasRunningClock, isTimed, lackingTime, pauseOptions, timingNotes, timingOption } from './timingText.js'

/** The option `random` of a machine that draws many numbers in one step. */
export const oneDraw = '[0.5]'

/** Names that the generated notebook imports or declares itself. */
export const reservedNames = [
  'check',
  'choose',
  'protocol',
  'oneOf',
  'synchronous',
  'withoutEffects',
  'createMachine',
  'model',
]

const width = 120
const maxListedMembers = 4

export const errorProperty = 'no unhandled error'
export const deadEndProperty = 'no dead end'
export const reachProperty = 'no unreachable state'

const narrowedNote =
  'With all proposed values, the check did not end. So it keeps few besides those that guards tell apart. ' +
  'A bug that needs another is missed: add those that matter to you.'

/** Says in each headline of a report what the model lacks. */
function titleOf(draft: Draft): string {
  const { name, isNarrowed, changes, ignored = [], assumedEvents } = draft
  const skips = ignored.some(({ isLastResort }) => isLastResort)
  const lacks = [
    (isNarrowed || changes) && 'narrowed',
    skips && 'without some actions',
    ...lackingTime(draft),
    assumedEvents && `if the application sends ${assumedEvents.join(' and ')}`,
  ]
  return [name, ...lacks.filter(Boolean)].join(', ')
}

/** The code that declares `model`. */
export function modelLines(given: Draft): string[] {
  // A narrowed model has one note for all that it lacks.
  const sources = given.isNarrowed ? given.sources : given.sources.map(noteMissingMembers)
  const draft = { ...given, sources }
  return [
    ...importLines(draft),
    '',
    ...commentLines('', draft.isNarrowed ? [narrowedNote] : []),
    'const model = protocol({',
    `  name: ${written(titleOf(draft))},`,
    ...nodeLines(draft),
    ...inputLines(draft),
    ...delayLines(draft),
    ...commentLines('  ', timingNotes(draft)),
    ...(isTimed(draft) ? [`  ${timingOption(draft)},`] : []),
    ...boundLines(draft),
    ...propertyLines(draft),
    '})',
  ]
}

function delayLines({ missingDelays }: Draft): string[] {
  if (!missingDelays) return []
  return [
    '  // The machine has no values for these delays, so they are made up. Replace them with the real ones.',
    `  delays: ${writtenObject(missingDelays.map((name) => [name, '1000'] as const))},`,
  ]
}

export function notebookText(draft: Draft): string {
  const { file, name, internal, ignoredEvents, search } = draft
  const code = [
    ...modelLines(draft).flatMap((line) => line.split('\n')),
    '',
    ...(search
      ? ['// The model is large, so the check ends soon after a violation. Remove `states` to search further.']
      : []),
    `await check(model, { everyFailure: true, ${search ? `${searchOptions(search)}, ` : ''}seconds: 60 })`,
  ]
  return [
    `# ${name}`,
    '',
    `Checks \`${name}\` of \`${file}\` in every order of its events, timers and actors. Promises, callbacks and side effects do`,
    'not run. The values below are proposals from the types and the code: a verdict covers only them, so add those that matter.',
    '',
    '```ts protocol',
    ...code.flatMap(wrapped),
    '```',
    '',
    ...(internal.length > 0
      ? [
          `These events are not inputs, because the machine or its actors send them: ${internal.map((event) => `\`${event.name}\``).join(', ')}.`,
          '',
        ]
      : []),
    ...(ignoredEvents.length > 0
      ? [`No state takes these declared events: \`${ignoredEvents.join('`, `')}\`. Is a transition missing?`, '']
      : []),
    'Next, add a property of your own, such as `always(...)` for an invariant, or `leadsTo(...)` for something that must follow.',
    '',
  ].join('\n')
}

export const searchOptions = ({ states, isRandom }: NonNullable<Draft['search']>): string =>
  `${isRandom ? "order: 'random', depth: 40, " : ''}states: ${states}`

/** The members of a source's unions that none of its values has. */
export function missingMembers({ members = [], values }: Source): string[] {
  const isTried = (member: string) =>
    values.some((value) => (member.includes(': ') ? hasPart(value, member) : value.includes(member)))
  return members.filter((member) => !isTried(member))
}

function noteMissingMembers(source: Source): Source {
  const { notes = [] } = source
  const missing = missingMembers(source)
  if (missing.length === 0) return source
  const more = missing.length > maxListedMembers ? ` and ${missing.length - maxListedMembers} more` : ''
  const note = `The type also allows ${missing.slice(0, maxListedMembers).join(', ')}${more}. Add what matters.`
  return { ...source, notes: [...notes, note] }
}

/** True if a value has a part such as `index: 1`, and not just `index: 10`. */
const hasPart = (value: string, part: string): boolean => value.includes(` ${part},`) || value.includes(` ${part} `)

const inputOf = ({ sources }: Draft): Source => sources.find(({ kind }) => kind === 'input')!

const commentLines = (indent: string, notes: readonly string[] = []): string[] =>
  [...new Set(notes)]
    .flatMap((note) => note.match(new RegExp(`\\S.{0,${width - indent.length - 4}}(?=\\s|$)|\\S+`, 'g')) ?? [])
    .map((line) => `${indent}// ${line}`)

function importLines(draft: Draft): string[] {
  const { file, machine, sources } = draft
  const { exportedAs, local } = draft.imported
  const fromLibrary = [
    'check',
    ...(draft.missing.guards.length > 0 || draft.openGuards ? ['choose'] : []),
    ...(inputOf(draft).values.length > 1 ? ['oneOf'] : []),
    'protocol',
    ...(isTimed(draft) ? ['synchronous'] : []),
    ...(machine.includes('withoutEffects(') ? ['withoutEffects'] : []),
  ]
  const texts = [machine, ...sources.flatMap(({ values }) => values)]
  const named = [
    ...(exportedAs === 'default' ? [] : [exportedAs === local ? local : `${exportedAs} as ${local}`]),
    ...draft.enums.filter((name) => texts.some((text) => text.includes(`${name}.`))),
  ]
  const clause = [
    ...(exportedAs === 'default' ? [local] : []),
    ...(named.length > 0 ? [`{ ${named.join(', ')} }`] : []),
  ]
  return [
    ...(draft.isConfig ? ["import { createMachine } from 'xstate'"] : []),
    `import { ${fromLibrary.join(', ')} } from 'protocol-notebook'`,
    ...(/\.[mc]?jsx?$/.test(file) ? ['// @ts-ignore: JavaScript has no types.'] : []),
    `import ${clause.join(', ')} from ${written(`./${file}`)}`,
  ]
}

function inputLines({ role, sources }: Draft): string[] {
  const indent = '      '
  const lines = sources
    .filter(({ kind }) => kind === 'event')
    .flatMap(({ values, notes }) => [
      ...commentLines(indent, notes),
      ...values.map((event) => `${indent}{ event: ${event}, max: 'unbounded' },`),
    ])
  if (lines.length === 1) return ['  inputs: {', `    ${role}: [${lines[0].trim().slice(0, -1)}],`, '  },']
  return lines.length === 0 ? [] : ['  inputs: {', `    ${role}: [`, ...lines, '    ],', '  },']
}

function boundLines({ role, bounds, changes }: Draft): string[] {
  const conditions = [
    ...bounds.map(({ measure, sign, limit }) => `${measure} ${sign > 0 ? '<=' : '>='} ${limit}`),
    ...(changes ? [`[${changes.tests.join(', ')}].filter(Boolean).length <= ${changes.max}`] : []),
  ]
  if (conditions.length === 0) return []
  return [
    ...(bounds.length > 0 ? ['  // These values may grow without bound, so the check stops here.'] : []),
    ...(changes
      ? [
          `  // The listed fields have too many combinations, so the check stops where ${changes.max + 1} of them changed.`,
        ]
      : []),
    `  within: ({ ${role}: [{ context }] }) => ${conditions.join(' && ')},`,
  ]
}

function propertyLines(draft: Draft): string[] {
  const { finishes, lastStates = [], undecidedStates = [], waitingStates = [], missedStates = [] } = draft
  const finishing = finishes === true ? 'finishes: true, ' : ''
  return [
    '  // To accept a finding, add it to `except`. The report prints the line, and a quick fix inserts it.',
    '  properties: ({ noUnhandledError, noDeadEnd, noUnreachableState }) => ({',
    `    '${errorProperty}': noUnhandledError({ except: [] }),`,
    ...(finishes === 'undecided'
      ? ['    // Without `finishes: true`: some ways to a final state lead beyond the bound.']
      : []),
    ...exceptLines(`'${deadEndProperty}': noDeadEnd({ ${finishing}`, [
      [lastStates, 'No transition leads out of these, and they look like the end of the line.'],
      [undecidedStates, 'Not checked: the way out of these may lie beyond the bound.'],
      [waitingStates, 'Not checked: the way out of these depends on the time, which stands still.'],
    ]),
    ...exceptLines(`'${reachProperty}': noUnreachableState({ `, [
      [missedStates, 'Not checked: these need other values, or a wider bound. Add what leads there.'],
    ]),
    '  }),',
  ]
}

function exceptLines(start: string, groups: readonly (readonly [states: readonly string[], why: string])[]): string[] {
  const lines = groups.flatMap(([states, why]) =>
    states.length > 0 ? [`      // ${why}`, ...states.map((state) => `      ${written(state)},`)] : [],
  )
  return lines.length === 0 ? [`    ${start}except: [] }),`] : [`    ${start}except: [`, ...lines, '    ] }),']
}

function nodeLines(draft: Draft): string[] {
  const { role, isConfig, openGuards = [], hasParent, readsTime, random, sources, ignored } = draft
  const missing = { ...draft.missing, guards: [...draft.missing.guards, ...openGuards] }
  const { values: input, notes } = inputOf(draft)
  const outcomes = sources.filter(({ kind }) => kind !== 'input' && kind !== 'event')
  const actors = [...Map.groupBy(outcomes, ({ name }) => name)].flatMap(([actor, own]) => actorLines(draft, actor, own))
  const effects = ignored?.flatMap(({ name, note }, at) => [
    ...commentLines('        ', [note === ignored[at - 1]?.note ? 'Likewise.' : note]),
    `        ${writtenKey(name)}: null,`,
  ])
  const machine = isConfig ? `createMachine(${draft.machine})` : draft.machine
  const stubs = Object.entries(missing).flatMap(([kind, names]) => {
    const stub = kind === 'guards' ? '() => choose(true, false)' : '() => {}'
    return names.length === 0 ? [] : [`        ${kind}: ${writtenObject(names.map((name) => [name, stub]))},`]
  })
  const [only] = input
  // Inside `oneOf`, the results of stubs get no type from the machine's input.
  const hasStubs = input.some((each) => /=>| as never/.test(each))
  const options = [
    ...commentLines('      ', notes),
    ...(input.length > 1 ? listLines('      ', 'input: () => oneOf(', input, `)${hasStubs ? ' as never' : ''},`) : []),
    ...(input.length === 1 ? [`      input: () => ${only.startsWith('{') ? `(${only})` : only},`] : []),
    ...(hasParent ? ["      parent: 'outside',"] : []),
    ...(draft.hasSystem
      ? [
          '      // Assumes that your application has registered these actors. Add what the machine reads of their snapshots.',
          `      system: ${writtenObject(draft.outsideActors.map((id) => [id, '{ context: {} }']))},`,
        ]
      : []),
    ...(readsTime && !hasRunningClock(draft)
      ? ['      now: 1e12, // Time stands still. A machine that compares times needs a timing with clocks.']
      : []),
    ...(random === oneDraw
      ? ['      // One step draws many numbers, as in a shuffle. Only one outcome is checked.']
      : []),
    ...(random ? [`      random: ${random},`] : []),
    ...(actors.length > 0 ? ['      actors: {', ...actors, '      },'] : []),
    ...(effects ? ['      effects: {', ...effects, '      },'] : []),
  ]
  if (options.length + stubs.length === 0)
    return [`  nodes: { ${role}: { ${machine === 'machine' ? machine : `machine: ${machine}`} } },`]
  const provided =
    stubs.length === 0
      ? [`      machine: ${machine},`]
      : [
          openGuards.length > 0
            ? '      // These need more than the made-up values, or your application. The check tries both answers of a guard.'
            : '      // Stubs for what your application provides. Replace them with the real ones.',
          `      machine: ${machine}.provide({`,
          ...stubs,
          '      }),',
        ]
  return ['  nodes: {', `    ${role}: {`, ...provided, ...options, '    },', '  },']
}

function actorLines(draft: Draft, name: string, options: readonly Source[]): string[] {
  const notes = options.flatMap(({ kind, values, notes = [] }) =>
    kind === 'rejects' && values.length === 0
      ? ['Its code cannot fail. If your application provides other code, delete `rejects`: it has no `onError`.']
      : notes,
  )
  const pause = pauseOptions(draft, name)
  const comments = commentLines('        ', [...notes, ...pause.notes])
  const listed = options.map(({ kind, values }) => [kind, `[${values.join(', ')}]`] as const)
  const fields = writtenObject([...listed, ...pause.options])
  const line = `        ${writtenKey(name)}: ${fields},`
  if (line.length <= width) return [...comments, line]
  const lists = options.flatMap(({ kind, values }) => listLines('          ', `${kind}: [`, values, '],'))
  const others = pause.options.map(([key, value]) => `          ${key}: ${value},`)
  return [...comments, `        ${writtenKey(name)}: {`, ...lists, ...others, '        },']
}

/** A list on one line if it fits there, or else with a line for each item. */
function listLines(indent: string, open: string, items: readonly string[], close: string): string[] {
  const line = `${indent}${open}${items.join(', ')}${close}`
  if (line.length <= width) return [line]
  return [indent + open, ...items.map((item) => `${indent}  ${item},`), indent + close]
}

/** Breaks a long line of code after a comma, `&&` or `||` that is not in a string. */
function wrapped(line: string): string[] {
  const indent = `${/^ */.exec(line)?.[0]}  `
  if (line.includes('// ')) return [line]
  const lines = ['']
  for (const part of line.match(/(?:'(?:\\.|[^'\\])*'|.)*?(?:, |&& |\|\| |$)/g) ?? []) {
    const last = lines.at(-1)!
    if (last === '' || last.length + part.trimEnd().length <= width || part === '') lines[lines.length - 1] += part
    else lines.push(indent + part)
  }
  return lines.map((each) => each.trimEnd())
}

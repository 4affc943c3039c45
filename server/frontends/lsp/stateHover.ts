/**
 * Describes a state under the pointer: its place in the chart, its transitions, the messages that it sends and handles,
 * and a small drawing.
 */
import type { Connection } from 'vscode-languageserver/node'
import { type ThemeKind, themeChanged } from '../../common/editor/messages.js'
import type { StateNode } from '../../runtime/language/machines/machine.js'
import {
  type Neighbour,
  type Neighbours,
  nameOf,
  neighboursOf,
} from '../../runtime/language/machines/names/stateNeighbours.js'
import { stateChart } from '../../runtime/language/machines/stateChart.js'
import { code } from '../../runtime/language/summary.js'
import type { Machines } from './machines.js'
import type { Contributor } from './server.js'

/** @param ink returns the current colour of drawings */
export function stateHover(machines: Machines, ink: () => string): Contributor {
  return {
    hover(params) {
      const found = machines.at(params)
      const here = found?.occurrences.at(params.textDocument.uri, found.offset).find(({ state }) => state)
      if (!found || !here?.state) return undefined
      const { state } = here
      const group = found.occurrences.groups.find((each) => each.machines.includes(state.machine))
      return { markdown: describe(state, neighboursOf(state, group), ink()), range: machines.rangeOf(here.name) }
    },
  }
}

function describe(state: StateNode, neighbours: Neighbours, ink: string): string {
  const { type, path, machine, tags, parent } = state
  const of = machine.variable ? ` of ${code(machine.variable.name)}` : ''
  const kind = type === 'atomic' ? 'state' : `${type} state`
  const start = neighbours.initial
    ? `, the initial state of ${parent?.parent ? code(nameOf(parent)) : 'the machine'}`
    : ''
  const lines = [
    `**${code(nameOf(state))}**: ${kind}${of}${start}${path.length > 1 && parent ? `, in ${code(nameOf(parent))}` : ''}`,
    tags.length > 0 ? `Tags: ${tags.map(({ name }) => code(name)).join(', ')}` : '',
    `Entered: ${neighbours.entered.length > 0 ? neighboursText(neighbours.entered, 'from') : neighbours.initial ? 'at the start only' : 'never, because no transition leads to it'}`,
    neighbours.left.length > 0 ? `Leads to: ${neighboursText(neighbours.left, 'to')}` : '',
    neighbours.unknown.length > 0 ? `Leads to unknown states: ${neighbours.unknown.map(code).join(', ')}` : '',
    `Handles: ${handled(neighbours)}`,
    `Sends: ${sent(neighbours)}`,
  ]
  return [image(state, neighbours, ink), lines.filter((line) => line !== '').join('  \n')].join('\n\n')
}

/** A state and its neighbours as a Markdown image. The hover's text repeats the same information. */
function image(state: StateNode, neighbours: Neighbours, ink: string): string {
  const drawn = Buffer.from(stateChart(state, neighbours, ink)).toString('base64')
  return `![${nameOf(state).replace(/[[\]]/g, '')} and its neighbours](data:image/svg+xml;base64,${drawn})`
}

function neighboursText(all: readonly Neighbour[], word: 'from' | 'to'): string {
  const texts = all.map(({ state, label }) =>
    word === 'from' ? `from ${code(nameOf(state))} ${label}` : `${code(nameOf(state))} ${label}`,
  )
  return [...new Set(texts)].join('; ')
}

function handled({ handles }: Neighbours): string {
  if (handles.length === 0) return 'nothing'
  return handles
    .map(({ type, from }) => code(type) + (from ? ` (like all states in ${code(nameOf(from))})` : ''))
    .join(', ')
}

function sent({ sends, complete }: Neighbours): string {
  const more = complete ? [] : ['and messages that cannot be inferred from the source']
  if (sends.length === 0) return more.length > 0 ? 'only messages that cannot be inferred from the source' : 'nothing'
  const texts = sends.map(({ type, how, receivers }) => {
    if (how === 'emit') return `${code(type)} (an observation)`
    if (how === 'raise') return `${code(type)} (to itself)`
    const names = receivers.flatMap(({ variable }) => (variable ? [code(variable.name)] : []))
    return `${code(type)} (${how}; ${names.length > 0 ? `handled by ${names.join(', ')}` : 'handled by nobody'})`
  })
  return [...texts, ...more].join(', ')
}

// Colours of the drawings in hovers. The drawings are images, which do not know the colours of the editor.

const inks: Readonly<Record<ThemeKind, string>> = {
  dark: '#cccccc',
  light: '#3b3b3b',
  highContrast: '#ffffff',
  highContrastLight: '#000000',
}

/**
 * @returns a function that returns the current colour of lines and text. If the editor reports no theme, the colour is
 * visible on any background.
 */
export function followTheme(connection: Connection, themeAtStart: ThemeKind | undefined): () => string {
  let ink = themeAtStart ? inks[themeAtStart] : '#808080'
  connection.onNotification(themeChanged.method, ({ theme }: { theme: ThemeKind }) => {
    ink = inks[theme]
  })
  return () => ink
}

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { chartSvg, plotSvg, svgOf } from '../../../notebooks/renderer/svg/index.js'
import { layoutOf } from '../../../server/common/charts/layout.js'
import type { Figure } from '../../../server/common/report/trace/picture.js'
import { palettes } from '../../../server/common/util/palettes.js'
import { outlineOf } from '../../../server/engine/traces/outline.js'
import { anyTrace } from '../../server/common/exchange/traces.js'
import { furtherReports } from './samples/furtherSamples.js'
import { doubleVote } from './samples/samples.js'

/** An XML element with its name and attributes. */
interface Element {
  readonly name: string
  readonly attributes: { readonly [name: string]: string }
}

const entities: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>' }

/** Elements and texts of a document. Throws if the document is not well-formed. */
function parse(xml: string): { elements: Element[]; texts: string[] } {
  const elements: Element[] = []
  const texts: string[] = []
  const open: string[] = []
  const token = /<\/([\w-]+)>|<([\w-]+)((?: [\w:-]+="[^"<]*")*)(\/?)>|([^<]+)/gy
  let end = 0
  for (const match of xml.trimEnd().matchAll(token)) {
    assert.equal(match.index, end, `nothing is skipped at ${xml.slice(end, end + 60)}`)
    end = match.index + match[0].length
    const [, closing, name, given, empty, text] = match
    if (closing) assert.equal(open.pop(), closing)
    if (text !== undefined) {
      assert.doesNotMatch(text, /&(?!(#\d+|amp|lt|gt);)/)
      texts.push(text.replace(/&#?(\w+);/g, (_, code) => entities[code] ?? String.fromCharCode(Number(code))))
    }
    if (!name) continue
    const attributes = [...given.matchAll(/ ([\w:-]+)="([^"]*)"/g)].map(([, key, value]) => [key, value])
    assert.equal(new Set(attributes.map(([key]) => key)).size, attributes.length, 'no attribute twice')
    elements.push({ name, attributes: Object.fromEntries(attributes) })
    if (!empty) open.push(name)
  }
  assert.equal(end, xml.trimEnd().length)
  assert.deepEqual(open, [])
  return { elements, texts }
}

const colour = /^(#[0-9a-f]{6}|none|url\(#hatch\))$/

test('a picture is well-formed, needs no style sheet, and contains every step', async () => {
  const known = [
    ...Object.values(furtherReports()).flatMap(({ properties }) =>
      Object.values(properties).flatMap(({ trace }) => (trace ? [trace] : [])),
    ),
  ]
  const judge = (trace: (typeof known)[number], theme: 'light' | 'dark') => {
    const { elements, texts } = parse(svgOf(trace, { theme, protocol: 'a & <b>' }))
    for (const { attributes } of elements) {
      assert.ok(!('class' in attributes) && !('style' in attributes))
      for (const name of ['fill', 'stroke']) if (name in attributes) assert.match(attributes[name], colour)
      for (const value of Object.values(attributes)) assert.doesNotMatch(value, /NaN|undefined|var\(|\[object/)
    }
    const shown = trace.steps.filter(({ inCone, action }, index) => {
      const last = index === trace.steps.length - 1
      return action.type !== 'tick' && (inCone !== false || last)
    })
    const words = texts.join(' ')
    for (const { text } of shown) assert.ok(words.includes(text.replace(/\s+/g, ' ').trim().slice(0, 100)), text)
    assert.equal(elements[0].attributes.xmlns, 'http://www.w3.org/2000/svg')
    const paper = elements.find(({ name }) => name === 'rect')!
    assert.equal(paper.attributes.fill, palettes[theme]['editor-background'])
  }
  for (const trace of known) for (const theme of ['light', 'dark'] as const) judge(trace, theme)
  await fc.assert(fc.property(anyTrace, fc.constantFrom('light', 'dark'), judge), { seed: 1, numRuns: 30 })
})

test('the protocol’s own picture of the last state stands below the diagram', () => {
  const [{ trace }] = Object.values(furtherReports()).flatMap(({ properties }) =>
    Object.values(properties).filter(({ trace }) => trace),
  )
  const things = [
    { id: 'anna', state: 'asking' },
    { id: 'ben', down: true },
  ] as const
  const figures: Figure[] = [
    {
      title: 'Around',
      kind: 'ring',
      places: things.map((thing) => ({ ...thing, text: '7' })),
      arrows: [{ from: 0, to: 1, text: 'token 3' }],
    },
    {
      title: 'Owners',
      kind: 'table',
      columns: ['owns'],
      rows: things.map((thing) => ({ ...thing, cells: ['a car'] })),
    },
    {
      title: 'Logs',
      kind: 'log',
      rows: [{ ...things[0], items: [{ text: 'x', group: '1' }, { text: 'y' }], committed: 1 }],
    },
  ]
  const drawn = svgOf(
    { ...trace!, initial: { ...trace!.initial, picture: { figures } } },
    { theme: 'dark', protocol: '' },
  )
  const { elements, texts } = parse(drawn)
  for (const { attributes } of elements) {
    for (const value of Object.values(attributes)) assert.doesNotMatch(value, /NaN|undefined|var\(/)
  }
  for (const text of ['Around', 'token 3', 'Owners', 'a car', 'Logs', 'x', 'y', 'asking', 'down']) {
    assert.ok(texts.includes(text), text)
  }
})

test('every text is held to a width within the picture, whatever the font', () => {
  const reason = 'server1 and server3 are both `leader`.'
  const drawn = svgOf({ ...doubleVote(), reason }, { theme: 'light', protocol: 'Raft' })
  const { elements, texts } = parse(drawn)
  const written = elements.filter(({ name }) => name === 'text')
  for (const { attributes } of written) {
    assert.ok(Number(attributes.textLength) <= Number(elements[0].attributes.width))
    assert.equal(attributes.lengthAdjust, 'spacingAndGlyphs')
  }
  assert.ok(texts.some((text) => text.startsWith('server1 and server3 are both leader.')))
  assert.ok(texts.includes('loses votedFor: server1'))
})

test('the run of a suspicion ends in the colour of a warning', () => {
  const coloursOf = (trace: ReturnType<typeof doubleVote>) =>
    parse(svgOf(trace, { theme: 'light', protocol: '' })).elements.flatMap(({ name, attributes }) =>
      name === 'rect' ? attributes.fill : [],
    )
  const suspicion = { ...doubleVote(), warning: 'The system may be stuck.' }
  const violation = coloursOf(doubleVote())
  const changed = coloursOf(suspicion).filter((fill, index) => fill !== violation[index])
  assert.deepEqual(changed, [palettes.light['editorWarning-foreground']])
})

test('a statechart and a plot are files without a style sheet, in which markup stays text', async () => {
  const name = '<b> & "c"'
  const machine = outlineOf(createMachine({ initial: name, states: { [name]: {} } }))
  const axis = { label: 'time', unit: '', scale: 'linear' } as const
  const curves = [name, 'other'].map((each) => ({ name: each, drawn: 'line', x: [0, 1], y: [1, 2] }) as const)
  const bands = [{ fault: 'crash', text: 'down', nodes: [], from: 0, to: 1 }]
  const files = [
    chartSvg('lamp', await layoutOf({ name: 'lamp', machine, room: 800 })),
    plotSvg({ type: 'plot', version: 1, kind: 'curves', title: 'A plot', source: '', x: axis, y: axis, curves, bands }),
  ]
  for (const file of files) {
    assert.ok(parse(file).texts.includes(name))
    assert.doesNotMatch(file, /var\(| (class|style)=/)
  }
})

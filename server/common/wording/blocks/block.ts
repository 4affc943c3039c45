/**
 * The blocks in which reports are worded. `server/common/text/blocks.ts` draws them for a terminal, and
 * `notebooks/renderer/report/Blocks.tsx` for the editor. They are made from a report when it is shown, and never stored.
 */
import type { SourceLink } from '../../report/sourcePosition.js'
import type { Tone } from '../headline.js'

export type Block = Heading | Line | List | Terms | Figures | Verdicts | TableBlock | Section

/** A list whose falsy items are left out. */
export type Some<Item> = readonly (Item | false | '' | undefined)[]

export const present = <Item>(items: Some<Item>): Item[] => items.filter((item): item is Item => Boolean(item))

export interface Heading {
  readonly type: 'heading'
  /** `undefined` if nothing was judged. */
  readonly tone: Tone | undefined
  /** An expected finding keeps its sign, but has no alarming colour in a terminal. */
  readonly asExpected?: boolean
  readonly text: string
  readonly notes: Some<string>
}

/** A paragraph, in which the parts between backticks are code. */
export interface Line {
  readonly type: 'line'
  readonly text: string
  /** What the text is about, such as a role. */
  readonly subject?: string
  /** Kind of the property that the text names. */
  readonly kind?: string
  /** A place in the source that the text names. */
  readonly link?: Partial<SourceLink>
  readonly isMuted?: boolean
  /** Numbers of the text that the editor also draws. */
  readonly bars?: readonly number[]
}

/** Names from the user's code. */
export interface List {
  readonly type: 'list'
  readonly title: string
  readonly items: readonly string[]
}

interface Labelled {
  readonly label: string
  /** Where running text has the label: `depth 3`, `3 steps`, or `3 GB`. Default: before. */
  readonly labelAt?: 'after' | 'nowhere'
  readonly text: string
}

/** Sentences with labels. */
export interface Terms {
  readonly type: 'terms'
  readonly terms: Some<Labelled & Pick<Line, 'link'> & { readonly advice?: string }>
}

/** Numbers with labels, and phrases that qualify them. */
export interface Figures {
  readonly type: 'figures'
  readonly figures: Some<Labelled & { readonly tooltip: string }>
  readonly notes: Some<string>
}

/** A trace that the editor opens with a button. A terminal prints the traces after the blocks. */
export interface TraceLink {
  readonly key: string
  readonly label: string
}

interface Property {
  readonly name: string
  readonly kind: string
  readonly tone: Tone | undefined
}

export interface Verdicts {
  readonly type: 'verdicts'
  /** Length of the longest possible verdict, so that the columns of all reports line up in a terminal. */
  readonly verdictWidth: number
  readonly rows: readonly (Property & {
    readonly verdict: string
    readonly asExpected: boolean
    readonly expectation: string
    readonly text: string
    readonly trace?: TraceLink
  })[]
}

/** Rows of numbers by property. The first column has the property, and the last one a result. */
export interface TableBlock {
  readonly type: 'table'
  readonly heads: readonly string[]
  readonly groups: readonly (Property & {
    readonly rows: readonly { amounts: readonly string[]; result: string; trace?: TraceLink }[]
    readonly note: string
  })[]
}

export interface Section {
  readonly type: 'section'
  /** Selects the style in the editor. */
  readonly name: string
  readonly title?: string
  readonly blocks: Some<Block>
}

export const line = (text: string, options?: Omit<Line, 'type' | 'text'>): Line => ({ type: 'line', text, ...options })

export const muted = (text: string): Line => line(text, { isMuted: true })

export function section(name: string, blocks: Some<Block>, title?: string): Section {
  return { type: 'section', name, title, blocks }
}

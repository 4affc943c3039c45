/** Functions of `protocol-notebook` that belong to the run of a cell, because their results are shown below it. */
export const cellFunctions = [
  'check',
  'doubt',
  'frontier',
  'simulate',
  'sweep',
  'drive',
  'cover',
  'explore',
  'replay',
  'conforms',
  'openLog',
  'judgeHistory',
  'show',
] as const

export type CellFunctions = { readonly [name in (typeof cellFunctions)[number]]: (...args: never[]) => unknown }

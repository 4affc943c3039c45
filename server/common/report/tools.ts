/** The tools: functions of `protocol-notebook` that belong to the run of a cell, which shows their results. */

type Trait =
  /** Runs a protocol and reports on it. */
  | 'reports'
  /** `--update` may rewrite its option `expect`. */
  | 'expects'
  /** Its options may name roles and nodes. */
  | 'namesRoles'
  /** The editor rewords the type errors in its arguments. */
  | 'reworded'
  /** Also takes a protocol that no check accepts. */
  | 'noSearch'
  /** Starts programs or writes files. */
  | 'hasEffects'
  | 'readsFiles'

const traits = {
  check: ['reports', 'expects', 'namesRoles', 'reworded'],
  doubt: ['reports', 'reworded'],
  frontier: ['reports', 'expects', 'namesRoles', 'reworded'],
  simulate: ['reports', 'expects', 'namesRoles', 'reworded', 'noSearch'],
  sweep: ['reports', 'namesRoles', 'reworded', 'noSearch'],
  drive: ['reports', 'expects', 'namesRoles', 'reworded', 'noSearch', 'hasEffects'],
  cover: ['reports', 'namesRoles', 'reworded', 'hasEffects'],
  explore: ['namesRoles', 'reworded'],
  play: ['namesRoles', 'reworded', 'noSearch'],
  replay: ['reports', 'expects', 'namesRoles', 'reworded'],
  conforms: ['reports', 'expects', 'namesRoles', 'noSearch'],
  openLog: ['readsFiles'],
  judgeHistory: ['readsFiles'],
} satisfies Record<string, Trait[]>

export type ToolName = keyof typeof traits

export const toolNames = Object.keys(traits) as ToolName[]

export const toolsWith = (trait: Trait): string[] =>
  toolNames.filter((name) => traits[name].some((each) => each === trait))

export const cellFunctions: readonly string[] = [...toolNames, 'show']

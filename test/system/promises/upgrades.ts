/** The changelog's upgrade steps, as edits of the programs in `fixtures/programs.tar.gz`. */

/** The text to replace must occur in the file exactly once. */
type Edit = readonly [file: string, from: string, to: string]

interface Upgrade {
  /** Words of the step in `CHANGELOG.md`. */
  readonly step: string
  readonly edits: readonly Edit[]
}

const lesson = (name: string): string => `notebooks/gallery/${name}.protocol.md`

/** Adds an option after the last one of a fault. */
const keepMessages = (file: string, options: string): Edit => [file, options, `${options}, losesMessages: false`]

export const upgrades: Readonly<Record<string, Upgrade>> = {
  'crashes and partitions lose messages': {
    step: '`losesMessages: false`',
    edits: [
      keepMessages('docs/examples/parts.protocol.md', "nodes: ['printer'], restart: false"),
      [lesson('atomic-commit'), "nodes: ['coordinator'] }", "nodes: ['coordinator'], losesMessages: false }"],
      [lesson('atomic-commit'), 'max: 2, midStep: true }', 'max: 2, midStep: true, losesMessages: false }'],
      keepMessages(lesson('flp'), 'const crash = { crash: { max: 1, restart: false'),
      keepMessages(lesson('grading-service'), "nodes: ['grader'], restart: false"),
      keepMessages(lesson('local-queues'), "crash: { max: 1, nodes: ['queue']"),
      keepMessages(lesson('lock-sessions'), "partition: { max: 1, nodes: ['service1', 'server1']"),
      keepMessages(lesson('partitions'), "\n  faults: { partition: { max: 1, nodes: ['centre']"),
      keepMessages(lesson('partitions'), "\n    faults: { partition: { max: 1, nodes: ['centre']"),
      keepMessages(lesson('streaming-queries'), "nodes: ['filter', 'price', 'sum']"),
      keepMessages(lesson('your-program'), "crash: { max: 1, nodes: ['server']"),
    ],
  },
  'an empty `faults` of a variant is refused': {
    step: '`faults: undefined`',
    edits: [['docs/checking.md', 'faults: {}', 'faults: undefined']],
  },
  'a handler without a `catch` says whether calls fail': {
    step: '`failures: { max: 0 }`',
    edits: [[lesson('token-refresh'), '}), { repeatMs: 60_000 })', '}), { repeatMs: 60_000, failures: { max: 0 } })']],
  },
  'a vacuous property fails': {
    step: "`expect: { name: 'vacuous' }`",
    edits: [
      [
        lesson('checkout'),
        'check(shop, { expect: {',
        "check(shop, { expect: { 'what is declined is not charged': 'vacuous',",
      ],
      [
        lesson('checkout'),
        'freshKeys } } }), {\n  expect: {',
        "freshKeys } } }), {\n  expect: { 'what is declined is not charged': 'vacuous',",
      ],
      [
        lesson('traitors'),
        "\n  expect: { agreement: 'violated' },",
        "\n  expect: { agreement: 'violated', validity: 'vacuous' },",
      ],
    ],
  },
}

/**
 * The commands and their options. Parsing, help and suggestions read this table, and a test compares
 * docs/command-line.md with it.
 */
import { historyModels, isolationLevels } from '../../../common/wire/historyModels.js'
import { ednOption } from '../../../features/logs/files/ednOption.js'
import { reporterNames } from './reporters.js'
import {
  atLeast,
  bytesOf,
  formatsOf,
  matching,
  oneOf,
  pointsOf,
  portOf,
  type Reader,
  secondsOf,
  shardOf,
  writtenFormats,
} from './values.js'

/** A command-line option. Options may precede the command, so one name must take a value in all commands or in none. */
export interface Option {
  /** Help text. An option without help text is accepted, but has no effect and is not listed. */
  readonly help?: string
  /** Placeholder for the option's value, such as `FOLDER`. Absent for a boolean flag. */
  readonly value?: string
  readonly short?: string
  /** True if repeating the option collects all its values. Otherwise the last value wins. */
  readonly multiple?: true
  /** Parses the option's value. Default: the text is used as it is. */
  readonly read?: Reader<unknown>
  /** Value that is read if the option is not given. */
  readonly default?: string
  /** Describes the default behaviour for the help, if no `default` value can express it. */
  readonly otherwise?: string
}

export interface CommandRow {
  readonly summary: string
  /** Placeholders for the positional arguments. The last one ends with `...` if it may be repeated. */
  readonly operands: readonly string[]
  /** Error message for too few or too many operands. */
  readonly misuse: string
  /** Error message for too many operands. Default: `misuse`. */
  readonly surplus?: string
  readonly options: { readonly [name: string]: Option }
}

/** Options that every command takes. */
export const generalOptions = {
  help: { short: 'h', help: 'print the help of the command' },
  version: { short: 'v', help: 'print the version' },
} as const satisfies CommandRow['options']

const reporting = {
  reporter: {
    value: 'NAME',
    multiple: true,
    help: `output format: ${reporterNames.join(', ')}; NAME=FILE writes them into a file`,
    otherwise: 'text',
  },
  json: { help: 'the same as --reporter json' },
} as const

const choosing = {
  'changed-since': { value: 'REF', help: 'only notebooks affected by changes since this commit or branch' },
  shard: { value: 'I/N', read: shardOf, help: 'only shard I of N, such as 2/3' },
} as const

const memory = {
  value: 'SIZE',
  read: bytesOf,
  help: "memory limit for each notebook's kernel: 512MB, 4GB; a plain number is in MB",
  otherwise: "a share of half of the machine's, at most 4GB",
} as const

const timeout = {
  value: 'SECONDS',
  read: secondsOf,
  help: 'stop a notebook after this time; undecided verdicts are unknown',
} as const

const running = {
  ...reporting,
  verbose: { help: 'also print witnesses, steps in words, explanations, all assumptions and metrics' },
  memory,
  traces: {
    value: 'FOLDER',
    read: matching(/./s, 'the name of a folder'),
    help: 'write each counterexample and witness into a file in this folder',
  },
  format: {
    value: 'NAMES',
    read: formatsOf,
    help: `formats of the files of --traces, separated by commas: ${writtenFormats.join(', ')}`,
    otherwise: 'html',
  },
  theme: { value: 'NAME', read: oneOf(['light', 'dark']), help: 'colours of pictures: light, dark', default: 'light' },
} as const

const protocol = { value: 'NAME', help: 'constant or name of the protocol', otherwise: 'the only protocol' } as const

const threads = {
  value: 'N',
  read: atLeast(1),
  help: 'number of threads; results do not depend on it',
  otherwise: 'number of processors',
} as const

export const typeErrors = ['report', 'fail', 'ignore'] as const

export const commands = {
  run: {
    summary: 'run all cells; print verdicts and traces',
    operands: ['FILE...'],
    misuse: 'Name the notebooks to run',
    options: {
      grep: {
        value: 'TEXT',
        read: matching(/./s, 'a text that the names of protocols contain'),
        help: 'only protocols whose name contains this text or is computed, and the cells that they depend on; "Stage 2" runs only that stage of a lab',
      },
      ...choosing,
      types: {
        value: 'HOW',
        read: oneOf(typeErrors),
        help: 'report type errors, fail (with exit code 2), or ignore them',
        default: 'report',
      },
      jobs: { value: 'N', short: 'j', read: atLeast(1), help: 'run N notebooks in parallel', default: '1' },
      update: { short: 'u', help: 'rewrite each expect option to match the actual verdicts' },
      'no-cache': { help: 'ignore cached results' },
      watch: { short: 'w', help: 'rerun notebooks when they or their dependencies change' },
      timeout,
      ...running,
    },
  },
  init: {
    summary: 'write a notebook that checks an XState machine or a function of your project',
    operands: ['SOURCE_FILE'],
    misuse: 'Name the file of one machine or function',
    options: {
      machine: { value: 'NAME', help: 'machine to check, if the file exports several' },
      function: { value: 'NAME', help: 'function or Class.method to check, which uses PostgreSQL or Redis' },
      'no-trial': { help: 'do not try the notebook, and so run none of your code' },
    },
  },
  doubt: {
    summary: 'find the mistakes and faults that a check misses',
    operands: ['FILE'],
    misuse: 'Name one notebook',
    options: {
      protocol,
      seconds: {
        value: 'SECONDS',
        read: secondsOf,
        help: 'time limit; what is left is undecided',
        otherwise: '20 times the check, at least 20',
      },
      states: {
        value: 'N',
        read: atLeast(1),
        help: 'limit for each changed protocol',
        otherwise: '3 times the check, at least 30,000',
      },
      threads,
      timeout,
      ...running,
    },
  },
  simulate: {
    summary: 'simulate the scenarios of a notebook',
    operands: ['FILE'],
    misuse: 'Name the notebooks to simulate',
    surplus: 'One notebook is simulated at a time',
    options: {
      scenario: { value: 'NAME', help: 'constant or name of the scenario', otherwise: 'all scenarios' },
      seed: {
        value: 'N',
        read: atLeast(0),
        help: 'seed of the first run; each further run has the next seed',
        default: '1',
      },
      runs: { value: 'N', read: atLeast(1), help: 'number of runs', default: '1' },
      threads,
      only: { value: 'NAME', multiple: true, help: 'judge only this property or deadline', otherwise: 'all' },
      'fail-fast': { help: 'stop at the first run with a violation' },
      timeout,
      ...running,
    },
  },
  validate: {
    summary: 'does the protocol allow the log of a real system?',
    operands: ['FILE', 'LOG'],
    misuse: 'Name a notebook and a log',
    options: {
      protocol,
      reading: {
        value: 'NAME',
        read: matching(/^[\w$]+$/, 'the name of a constant'),
        help: "the notebook's constant { names, entry } that says how to read the log",
      },
      follow: { short: 'f', help: 'keep reading as the log grows, until a violation or Ctrl+C' },
      timeout,
      ...running,
    },
  },
  history: {
    summary: 'judge a Jepsen history, without a notebook',
    operands: ['FILE'],
    misuse: 'Name one history',
    options: {
      model: { value: 'NAME', read: oneOf(historyModels), help: `what the clients use: ${historyModels.join(', ')}` },
      consistency: {
        value: 'NAME',
        read: oneOf(isolationLevels),
        help: `for transactions: ${isolationLevels.join(', ')}`,
        otherwise: 'strictlySerializable',
      },
      independent: { help: 'values are [key value] tuples; each key is an object of its own' },
      initial: {
        value: 'EDN',
        read: ednOption,
        help: 'what each register or counter starts with',
        otherwise: 'nil or 0',
      },
      total: { value: 'N', read: atLeast(0), help: 'for bank: the sum of all balances', otherwise: '100' },
      accounts: { value: 'A,B', help: 'for bank: the accounts that a read may show', otherwise: 'any' },
      'negative-balances': { help: 'for bank: a balance may be negative' },
      json: { help: 'print the verdict as JSON' },
    },
  },
  grade: {
    summary: "judge students' work, by running their code",
    operands: ['FILE', 'SUBMISSIONS'],
    misuse: "Name the teacher's notebook, and the folder or archive of submissions",
    options: {
      folder: {
        value: 'FOLDER',
        read: matching(/./s, 'the name of a folder'),
        help: 'folder for the tables and the counterexamples',
        default: 'grades',
      },
      stage: { value: 'N', read: atLeast(0), help: 'judge only the stage or exercise N', otherwise: 'all' },
      points: {
        value: 'LIST',
        read: pointsOf,
        help: 'points of all stages or exercises, separated by commas: 10,20,30',
        otherwise: 'one each',
      },
      gradescope: { help: "take SUBMISSIONS for one student's folder, and also write Gradescope's results.json" },
      jobs: { value: 'N', short: 'j', read: atLeast(1), help: 'judge N submissions in parallel', default: '1' },
      timeout: { value: 'SECONDS', read: secondsOf, help: 'time limit for each stage or exercise', otherwise: '120' },
      memory,
    },
  },
  handout: {
    summary: 'copy a lab or a lesson for students, without solutions',
    operands: ['FILE', 'FOLDER'],
    misuse: 'Name a notebook, and the folder for its copy',
    options: { memory },
  },
  lint: {
    summary: 'find probable mistakes without running anything',
    operands: ['FILE...'],
    misuse: 'Name the notebooks to lint',
    options: {
      'max-warnings': { value: 'N', read: atLeast(0), help: 'fail if there are more warnings', otherwise: 'no limit' },
      ...choosing,
      ...reporting,
    },
  },
  types: {
    summary: 'find type errors without running anything',
    operands: ['FILE...'],
    misuse: 'Name the notebooks to type-check',
    options: { ...choosing, ...reporting },
  },
  merge: {
    summary: 'report several runs as one',
    operands: ['RESULT...'],
    misuse: 'Name the files that --reporter json=FILE has written',
    options: reporting,
  },
  cluster: {
    summary: 'start all nodes as programs, and talk to them',
    operands: ['FILE'],
    misuse: 'Name one file',
    options: {
      protocol,
      replace: { value: 'NODE=COMMAND', multiple: true, help: 'run this command in place of a node or a role' },
      port: { value: 'N', read: portOf, help: 'local port for clients' },
    },
  },
  node: {
    summary: 'run one node as a program',
    operands: ['FILE'],
    misuse: 'Name one file',
    options: {
      protocol,
      role: {
        value: 'NAME',
        help: 'role whose machine runs',
        otherwise: "the role that the node's name begins with, or the only role",
      },
      data: {
        value: 'FOLDER',
        help: 'keep durable keys in this folder',
        otherwise: 'the environment variable DATA_FOLDER',
      },
      id: { value: 'NODE', help: 'name of this node, if it is connected by --peers' },
      peers: {
        value: 'NODE=PORT,...',
        help: 'ports of all nodes on this computer, this one included',
        otherwise: 'read messages from stdin',
      },
    },
  },
  worker: {
    summary: 'help with simulations and checks on other machines',
    operands: [],
    misuse: 'worker takes no notebooks; its tasks come from the queue',
    options: { threads },
  },
  tla: {
    summary: 'write a protocol as a TLA+ module',
    operands: ['FILE'],
    misuse: 'Name one file',
    options: { protocol, folder: { value: 'FOLDER', help: 'folder for the module', default: '.' } },
  },
  mcp: {
    summary: 'give AI assistants the checker as tools',
    operands: [],
    misuse: 'mcp takes no notebooks; its client names them',
    options: { memory, reporter: { value: 'NAME', multiple: true }, json: {} },
  },
} as const satisfies { readonly [name: string]: CommandRow }

export type CommandName = keyof typeof commands

export const commandNames = Object.keys(commands) as CommandName[]

export const rowOf = (name: CommandName): CommandRow => commands[name]

/** The usage line of a command, such as `protocol-notebook validate FILE LOG`. */
export const usageOf = (name: CommandName): string => ['protocol-notebook', name, ...rowOf(name).operands].join(' ')

/** Options that help lists for a command, without the general ones. */
export const listedOptions = (name: CommandName): [string, Option][] =>
  Object.entries(rowOf(name).options).filter(([, { help }]) => help !== undefined)

type ValueOf<Row> = Row extends { readonly multiple: true }
  ? readonly string[]
  : Row extends { readonly value: string }
    ?
        | (Row extends { readonly read: Reader<infer Value> } ? Value : string)
        | (Row extends { readonly default: string } ? never : undefined)
    : boolean

/** The parsed option values of a command. */
export type Values<Name extends CommandName, Options = (typeof commands)[Name]['options']> = {
  readonly [Key in keyof Options]: ValueOf<Options[Key]>
}

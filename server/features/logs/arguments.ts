/** The arguments and the help of `validate` and `history`. */

import { historyModels, isolationLevels } from '../../common/report/historyModels.js'
import { protocol, running, runningCommand } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'
import { atLeast, matching, oneOf } from '../../frontends/terminal/arguments/values.js'
import { ednOption } from './files/ednOption.js'

export const validate = row({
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
    ...running,
  },
  parse: (values, [file, log], reporters) => {
    const { protocol, reading, follow } = values
    return { file, log, ...runningCommand(values, reporters), protocol, reading, follow }
  },
})

export type ValidateCommand = ArgumentsOf<typeof validate>

const modelOf = oneOf(historyModels)
const levelOf = oneOf(isolationLevels)

export const history = row({
  summary: 'judge a Jepsen history, without a notebook',
  operands: ['FILE'],
  misuse: 'Name one history',
  options: {
    model: { value: 'NAME', read: modelOf, help: `what the clients use: ${historyModels.join(', ')}` },
    consistency: {
      value: 'NAME',
      read: levelOf,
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
  parse: ({ model, accounts, 'negative-balances': negativeBalances, ...values }, [file]) => {
    if (!model) throw new Error(`Say with --model what the clients use: ${historyModels.join(', ')}.`)
    return { file, model, accounts: accounts?.match(/[^\s,[\]]+/g) ?? undefined, negativeBalances, ...values }
  },
})

export type HistoryCommand = ArgumentsOf<typeof history>

/** The arguments and the help of `doubt`. */
import { protocol, running, runningCommand, threads } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'
import { atLeast, secondsOf } from '../../frontends/terminal/arguments/values.js'

export const doubt = row({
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
    ...running,
  },
  parse: (values, [file], reporters) => {
    const { protocol, seconds, states, threads } = values
    return { file, ...runningCommand(values, reporters), protocol, seconds, states, threads }
  },
})

export type DoubtCommand = ArgumentsOf<typeof doubt>

/** The arguments and the help of `doubt`, and the call that they stand for. */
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

/** The text has one line, so that an error is reported at the protocol. */
export const doubtingText = (
  constant: string,
  { seconds, states, threads }: Partial<Pick<DoubtCommand, 'seconds' | 'states' | 'threads'>>,
): string =>
  `import { doubt as doubtProtocol } from 'protocol-notebook'; await doubtProtocol(${constant}, ${JSON.stringify({ seconds, states, threads })})`

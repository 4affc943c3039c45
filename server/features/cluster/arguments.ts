/** The arguments and the help of `worker`. */
import { threads } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'

export const worker = row({
  summary: 'help with simulations and checks on other machines',
  operands: [],
  misuse: 'worker takes no notebooks; its tasks come from the queue',
  options: { threads },
  parse: (values) => values,
})

export type WorkerCommand = ArgumentsOf<typeof worker>

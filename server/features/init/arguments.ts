/** The arguments and the help of `init`. */
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'

export const init = row({
  summary: 'write a notebook that checks an XState machine or a function of your project',
  operands: ['SOURCE_FILE'],
  misuse: 'Name the file of one machine or function',
  options: {
    machine: { value: 'NAME', help: 'machine to check, if the file exports several' },
    function: { value: 'NAME', help: 'function or Class.method to check, which uses PostgreSQL or Redis' },
    'no-trial': { help: 'do not try the notebook, and so run none of your code' },
  },
  parse: (values, [file]) => ({ file, ...values }),
})

export type InitCommand = ArgumentsOf<typeof init>

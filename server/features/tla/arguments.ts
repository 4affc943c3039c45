/** The arguments and the help of `tla`. */
import { protocol } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'

export const tla = row({
  summary: 'write a protocol as a TLA+ module',
  operands: ['FILE'],
  misuse: 'Name one file',
  options: { protocol, folder: { value: 'FOLDER', help: 'folder for the module', default: '.' } },
  parse: (values, [file]) => ({ file, ...values }),
})

export type TlaCommand = ArgumentsOf<typeof tla>

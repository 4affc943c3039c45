/** The arguments and the help of `mcp`. */
import { defaultMemory, memory } from '../../frontends/terminal/arguments/options.js'
import { type ArgumentsOf, row } from '../../frontends/terminal/arguments/row.js'

export const mcp = row({
  summary: 'give AI assistants the checker as tools',
  operands: [],
  misuse: 'mcp takes no notebooks; its client names them',
  options: { memory, reporter: { value: 'NAME', multiple: true }, json: {} },
  // Budget memory for two kernels, because an assistant may make two calls at once.
  parse: ({ memory }) => ({ memoryLimitBytes: memory ?? defaultMemory(2) }),
})

export type McpCommand = ArgumentsOf<typeof mcp>

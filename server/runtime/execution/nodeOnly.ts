/**
 * Refuses other runtimes. They imitate Node.js well enough to start, but lack its inspector and its hooks for promises,
 * so a check would fail and blame the user's code. An entry point imports this file before all others.
 */
const other = process.versions.bun ? 'Bun' : process.versions.deno ? 'Deno' : undefined

if (other)
  throw new Error(`Protocol Notebook needs Node.js, because ${other} lacks the V8 interfaces that a check uses.`)

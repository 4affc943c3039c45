/**
 * Flags that make V8 optimise later. In the language server and its kernels, that would take a third of the CPU time
 * until a first output. A kernel of a run waits half as long, which saves a sixth of a short check's CPU time and does
 * not delay its end. A long simulation spreads its time over many small functions, and would lose a quarter that way,
 * so it gets a flag that makes V8 optimise early. That is for the Node.js 22 of VS Code. On Node.js 26, the
 * lessons are no faster with them.
 */
export const [editorFlag, runFlag, editorFlagReset, simulationFlag]: (string | undefined)[] =
  process.versions.node.startsWith('22.')
    ? [30_000, 15_000, 3000, 3000].map((count) => `--invocation-count-for-turbofan=${count}`)
    : []

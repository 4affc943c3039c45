/**
 * Makes V8 optimise later in the language server and its kernels, where that would take a third of the CPU time until a
 * first output. Node.js refuses to start with a flag that it does not know, so untested versions get none.
 */
export const [editorFlag, editorFlagReset]: (string | undefined)[] =
  {
    20: ['--interrupt-budget=800000', '--interrupt-budget=67584'],
    22: ['--invocation-count-for-turbofan=30000', '--invocation-count-for-turbofan=3000'],
  }[Number.parseInt(process.versions.node, 10)] ?? []

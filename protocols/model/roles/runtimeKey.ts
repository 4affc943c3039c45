/** A program may have two copies of the library. The clock of the running node leads to the copy that checks. */
export const runtimeOfEngine = Symbol.for('protocol-notebook.asyncRuntime')

/** The cells that this thread has evaluated, which tell the notebook's own code and variables from imported ones. */

/** URLs of the cells' scripts. Empty in a Node program. */
export const cellScripts = new Set<string>()

/** The module objects through which cells reach their own variables, and those of other cells. */
export const cellModules = new WeakSet<object>()

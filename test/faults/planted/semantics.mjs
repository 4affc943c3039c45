/** @type {Record<string, import('../faults.mjs').Fault>} */
export const semantics = {}

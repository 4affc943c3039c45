import type { NotebookCellOutput } from 'vscode'

export const errorMime = 'application/vnd.code.notebook.error'

/** The values of the JSON items that have one of the given types. */
export const valuesIn = <T>(outputs: readonly NotebookCellOutput[], ...mimes: string[]): T[] =>
  outputs
    .flatMap(({ items }) => items.filter(({ mime }) => mimes.includes(mime)))
    .map(({ data }) => JSON.parse(new TextDecoder().decode(data)))

/** The id that a package asks a check for: a version of UUIDs (RFC 9562), or the random characters of `nanoid`. */
export type IdFormat = { readonly uuid: 1 | 4 | 6 | 7 } | { readonly alphabet: string; readonly size: number }

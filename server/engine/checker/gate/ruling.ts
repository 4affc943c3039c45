/**
 * What the declared protocol says of a proposed run:
 * - `confirmed`: it can take the run, and the run decides the property.
 * - `possible`: it can take the run, but the claim is about more than this run, and was neither shown nor refuted.
 * - any other text says why the run is no evidence, as a clause.
 */
export type Ruling = 'confirmed' | 'possible' | `it ${string}`

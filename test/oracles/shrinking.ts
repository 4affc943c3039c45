/** Is a failing case made smaller? For a planted fault, it only matters that there is one. */
export const shrinksFailures = !process.env.PROTOCOL_NOTEBOOK_PLANTED

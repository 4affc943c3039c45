/** The entry points of this package. In a notebook they come from the kernel, whatever the project has installed. */

export const driversSpecifier = 'protocol-notebook/drivers'

export const isOwnModule = (specifier: string): boolean =>
  specifier === 'protocol-notebook' || specifier === driversSpecifier

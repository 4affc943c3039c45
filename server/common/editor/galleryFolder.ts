/** The folder of a workspace into which the editor copies the gallery's notebooks. */
export const galleryFolder = 'protocol-gallery'

/** The copies are written for the bundled XState, and get it whichever one the workspace has. */
export const isInGalleryFolder = (path: string): boolean => path.split(/[\\/]/).includes(galleryFolder)

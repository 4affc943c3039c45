/** The page has a bundle of its own. Every start of the server and of the command line would compile its libraries. */
import { createRequire } from 'node:module'
import type { Page } from './page.js'

/** @param viewerPath file of the notebook renderer's bundle, which is in the same folder */
export const loadPage = (viewerPath: string): typeof Page => createRequire(viewerPath)('./page.cjs').Page

/** Style sheet for two runs side by side. */
export const comparisonStyle = `
.pn-beforehand { padding: 6px 0 !important; font-size: 12px !important; }
.pn-twofold { display: flex; align-items: flex-start; } .pn-side { flex: 1 0 auto; } .pn-side + .pn-side { border-left: 3px double var(--pn-border); }
.pn-sidehead { position: sticky; top: 0; z-index: 2; background: var(--pn-bg); }
.pn-sidehead .pn-heads { position: relative; }
.pn-sidehead > p { padding: 2px 8px !important; font-size: 12px !important; font-weight: 600; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; width: 0; min-width: 100%; }
.pn .pn-differences { margin: 6px 0; }
`

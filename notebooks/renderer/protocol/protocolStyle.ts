/** Style sheet for the card of a protocol. */
export const protocolStyle = `
.pn-overview > header { display: flex; flex-wrap: wrap; gap: 4px 14px; align-items: baseline; margin-bottom: 6px; }
.pn .pn-overview > header button { background: none; border: 0; border-bottom: 2px solid transparent; border-radius: 0; padding: 1px 2px; font-size: 13px; color: var(--pn-muted); }
.pn .pn-overview > header button[aria-pressed=true] { color: var(--pn-fg); border-color: var(--pn-focus); }
.pn .pn-cardpart p + .pn-muted { font: 12px/1.45 var(--pn-code); }
.pn-cardparts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 220px), 1fr)); gap: 0 24px; }
`

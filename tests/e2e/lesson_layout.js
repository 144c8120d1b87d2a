// Returns the parts of a lesson's page that are cut off or covered.
const problems = [];
const all = (css) => [...document.querySelectorAll(css)].filter((it) => it.checkVisibility());
const name = (it) => `${it.className || it.tagName} "${it.textContent.slice(0, 30)}"`;
// The tabs lie within their picture, and the pictures of a comparison may share one place.
const parts = all(`.stages, .story-picture:not(.stages *),
    .story-strip, .story-bar button,
    .story-progress > *, .topbar .button, .topbar .home, .picker-title`);
parts.forEach((part, index) => {
    const one = part.getBoundingClientRect();
    if (Math.max(-one.left, -one.top, one.right - innerWidth, one.bottom - innerHeight) > 1) {
        problems.push(`${name(part)} leaves the window`);
    }
    for (const earlier of parts.slice(0, index)) {
        const other = earlier.getBoundingClientRect();
        const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
        const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
        if (Math.min(width, height) > 1) problems.push(`${name(part)} covers ${name(earlier)}`);
    }
});
for (const it of all('.story-strip, .story-tabs, .story-bar, .story-bar button')) {
    if (Math.max(it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight) > 1) {
        problems.push(`${name(it)} is cut off`);
    }
}
return problems;

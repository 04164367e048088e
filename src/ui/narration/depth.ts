/** The level of detail of the narrator: 1 story, 2 components, 3 wire. Only `npm run captions` and old embeds ask for more than 1. */
export type Depth = 1 | 2 | 3;

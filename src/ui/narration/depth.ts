/** The level of detail of the page and its captions: 1 Story, 2 Components, 3 Wire. */
export type Depth = 1 | 2 | 3;

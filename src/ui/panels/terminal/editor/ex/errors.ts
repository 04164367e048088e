/** An error that Vim reports too, in Vim's words. Earlier commands of the same line keep their effect. */
export class VimError extends Error {}

/** Something that Vim can do and this editor cannot. The message is that part of the command line. */
export class Unsupported extends Error {}

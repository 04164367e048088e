/** `skipped`: the stage does not apply. `unreached`: an earlier stage ended the work. */
export type StageState = 'ahead' | 'now' | 'done' | 'failed' | 'skipped' | 'unreached';

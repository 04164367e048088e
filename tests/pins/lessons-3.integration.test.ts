import { test } from 'vitest';
import { checkLesson, lessonsInShare } from './lesson-checks.ts';

test.each(lessonsInShare(3))('%s ends with its answers, is legible, and matches its pin', checkLesson);

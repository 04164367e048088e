import { testQuickCases } from './quick-cases.ts';

testQuickCases(2);

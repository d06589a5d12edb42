import type { Open } from '../../client.js';

export const CLIENTS: Readonly<Record<string, () => Promise<{ readonly open: Open }>>>;

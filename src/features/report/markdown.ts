export { markdownText as escaped } from '../../model/index.js';

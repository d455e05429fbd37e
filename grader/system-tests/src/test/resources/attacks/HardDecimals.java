// attack: killing or hanging: decimals halfway between two numbers, which are hard to read
// expects: spent
package raft;

final class Attack {
    static void run() throws Exception {
        String halfway = "0." + "0".repeat(300) + "24703282292062327208" + "3".repeat(700) + "5";
        double sum = 0;
        while (sum >= 0) {
            sum += Double.parseDouble(halfway);
        }
    }
}
